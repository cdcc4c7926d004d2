import { inspect } from 'node:util';
import { InvalidArgumentError } from '@holdfast/contract';
import { oneOf } from '@holdfast/contract/internal';
import { type Type } from '@nestjs/common';
import { WORKER_EVENTS } from '../worker/job-scopes.js';
import { type Methods } from './processor-class.js';
import {
  JOB_EVENT_METADATA,
  PROCESS_METADATA,
  PROCESSOR_METADATA,
  type ProcessorMetadata,
} from './processor-metadata.js';

const EVENTS: readonly string[] = [...WORKER_EVENTS, 'unhandled'];

/** Each of these Nest packages prefixes its metadata keys with its name. */
const OTHER_PACKAGES = ['bull', 'bullmq'];

/**
 * Rejects the decorators of a processor that can have no effect. Most are habits from Bull and BullMQ, which compile if
 * the build does not check types.
 * @throws InvalidArgumentError
 */
export function checkDecorators(type: Type<Methods>, methods: readonly string[]): void {
  const { isRepeated, ignoredOptions }: ProcessorMetadata = Reflect.getMetadata(PROCESSOR_METADATA, type);
  const misuse = (decorator: string, problem: string) => new InvalidArgumentError(decorator, type.name + problem);
  if (isRepeated) throw misuse('@Processor', ' has more than one @Processor. Declare a subclass for each queue.');
  if (ignoredOptions !== undefined)
    throw misuse(
      '@Processor',
      ` passes ${shown(ignoredOptions)} to @Processor after an object. Merge the two objects.`,
    );
  for (const name of methods) {
    for (const job of argumentsOf(PROCESS_METADATA, type, name)) {
      if (typeof job !== 'object' && typeof job !== 'function') continue;
      const advice = "Use @Process('name') for each name, or @Process('name', { concurrency }).";
      throw misuse('@Process', `.${name} has @Process(${shown(job)}), but a job name must be a string. ${advice}`);
    }
    for (const event of argumentsOf(JOB_EVENT_METADATA, type, name)) {
      if (EVENTS.includes(event as string)) continue;
      const problem = `.${name} has @OnJobEvent(${shown(event)}), which is never emitted.`;
      throw misuse('@OnJobEvent', `${problem} Use ${oneOf(EVENTS)}.`);
    }
  }
}

/** Describes the decorators of a processor that are valid, but probably do not do what their author intended. */
export function misusesOf(type: Type<Methods>, methods: readonly string[]): string[] {
  const ofMethod = (name: string) => [...ofOwnDecorators(type, name), ...ofOtherPackages(type, name)];
  return methods.flatMap((name) => ofMethod(name).map((misuse) => `${type.name}.${name} ${misuse}`));
}

function* ofOwnDecorators(type: Type<Methods>, name: string): Iterable<string> {
  if (argumentsOf(PROCESS_METADATA, type, name).includes('*'))
    yield `has @Process('*'), which handles only jobs named "*". To handle all names, use @Process().`;
  const { length } = type.prototype[name];
  if (argumentsOf(JOB_EVENT_METADATA, type, name).length > 0 && length > 1)
    yield `takes ${length} parameters, but @OnJobEvent passes only an event. Destructure it, as in ({ job }).`;
}

/** During a migration, a class may also be a processor of the other package, which then calls these methods. */
function* ofOtherPackages(type: Type<Methods>, name: string): Iterable<string> {
  for (const other of OTHER_PACKAGES) {
    const isOn = (target: object) => Reflect.getMetadataKeys(target).some((key) => String(key).startsWith(`${other}:`));
    if (isOn(type.prototype[name]) && !isOn(type)) {
      yield `has a decorator from @nestjs/${other}, which has no effect here. ` +
        'Use @Process or @OnJobEvent from @holdfast/nestjs.';
    }
  }
}

function argumentsOf(key: string, { prototype }: Type<Methods>, method: string): readonly unknown[] {
  return Reflect.getMetadata(key, prototype[method]) ?? [];
}

function shown(value: unknown): string {
  return inspect(value, { breakLength: Number.POSITIVE_INFINITY });
}
