import { inspect } from 'node:util';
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
 * Describes the decorators of a processor that do not do what they appear to. Most are habits from Bull and BullMQ,
 * which compile if the build does not check types.
 */
export function misusesOf(type: Type<Methods>, methods: readonly string[]): string[] {
  const ofMethod = (name: string) => [...ofHandler(type, name), ...ofHook(type, name), ...ofOtherPackages(type, name)];
  return [
    ...[...ofClass(type)].map((misuse) => `${type.name} ${misuse}`),
    ...methods.flatMap((name) => ofMethod(name).map((misuse) => `${type.name}.${name} ${misuse}`)),
  ];
}

function* ofClass(type: Type<Methods>): Iterable<string> {
  const { isRepeated, ignoredOptions }: ProcessorMetadata = Reflect.getMetadata(PROCESSOR_METADATA, type);
  if (isRepeated)
    yield 'has more than one @Processor, and only the top one applies. Declare a subclass for each queue.';
  if (ignoredOptions !== undefined) {
    yield `passes ${shown(ignoredOptions)} to @Processor after an object, where it is ignored. Merge the two objects.`;
  }
}

function* ofHandler({ prototype }: Type<Methods>, name: string): Iterable<string> {
  const jobs: unknown[] = Reflect.getMetadata(PROCESS_METADATA, prototype[name]) ?? [];
  for (const job of jobs) {
    if (job === '*') yield `has @Process('*'), which handles only jobs named "*". To handle all names, use @Process().`;
    if (typeof job === 'object' || typeof job === 'function') {
      yield `has @Process(${shown(job)}), but a job name must be a string. ` +
        "Use @Process('name') for each name, or @Process('name', { concurrency }).";
    }
  }
}

function* ofHook({ prototype }: Type<Methods>, name: string): Iterable<string> {
  const method = prototype[name];
  const events: string[] = Reflect.getMetadata(JOB_EVENT_METADATA, method) ?? [];
  for (const event of events) {
    if (!EVENTS.includes(event))
      yield `has @OnJobEvent(${shown(event)}), which is never emitted. Use ${oneOf(EVENTS)}.`;
  }
  if (events.length > 0 && method.length > 1) {
    yield `takes ${method.length} parameters, but @OnJobEvent passes only an event. Destructure it, as in ({ job }).`;
  }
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

function shown(value: unknown): string {
  return inspect(value, { breakLength: Number.POSITIVE_INFINITY });
}
