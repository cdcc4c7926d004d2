import { checkObject, optionsOf } from '@holdfast/contract/internal';
import { Injectable, type InjectableOptions, SetMetadata } from '@nestjs/common';
import { type OnConnection } from '../holdfast-options.js';
import { INJECTABLE_KEYS } from '../nest-metadata.js';
import { restoreMethodMetadata } from '../processor/decorated-methods.js';
import {
  PROCESSOR_METADATA,
  type ProcessorArguments,
  type ProcessorMetadata,
  type ProcessorOptions,
  type ProcessorSettings,
} from '../processor/processor-metadata.js';
import { isQueueDefinition, type QueueDefinition } from '../queue/define-queue.js';

/**
 * Marks a class as a processor of a queue. Declare its handlers with `@Process('name')` or by extending `WorkerHost`,
 * and add the class to a module's `providers`.
 *
 * Processors of the same queue share one worker, even if their modules are loaded lazily. Their options are merged, and
 * the boot fails if they set one to different values.
 *
 * To read the options, and optionally the queue name, from configuration, pass `{ inject, useFactory }`. See
 * docs/guides/nestjs.md#async-configuration.
 * @example
 * ```ts
 * @Processor('mail', { concurrency: 4 })
 * export class MailProcessor {
 *   @Process('send')
 *   send(job: Job<{ to: string }>) {}
 * }
 * ```
 */
export function Processor(queue: string, options?: ProcessorArguments<ProcessorOptions & OnConnection>): ClassDecorator;
export function Processor(queue: QueueDefinition, options?: ProcessorArguments<ProcessorOptions>): ClassDecorator;
export function Processor(settings: ProcessorArguments<ProcessorSettings>): ClassDecorator;
export function Processor(
  first: string | QueueDefinition | ProcessorArguments<ProcessorSettings>,
  second: ProcessorArguments<ProcessorOptions & OnConnection> = {},
): ClassDecorator {
  const definition = isQueueDefinition(first) ? first : undefined;
  const given: ProcessorArguments<Partial<ProcessorSettings>> =
    typeof first === 'string' || isQueueDefinition(first) ? second : first;
  checkObject(optionsOf('@Processor'), given);
  const { scope, durable, ...settings } = given;
  return (target) => {
    const metadata: ProcessorMetadata = {
      queue: typeof first === 'string' ? first : definition?.name,
      settings,
      definition,
      isRepeated: Reflect.hasOwnMetadata(PROCESSOR_METADATA, target),
      ignoredOptions: given === first && Object.keys({ ...second }).length > 0 ? second : undefined,
    };
    makeInjectable(target, {
      ...(scope === undefined ? {} : { scope }),
      ...(durable === undefined ? {} : { durable }),
    });
    SetMetadata(PROCESSOR_METADATA, metadata)(target);
    // Must happen before Nest scans the class for guards and other enhancers.
    restoreMethodMetadata(target);
  };
}

/** Keeps the class's own `@Injectable` options, unless `@Processor` sets `scope` or `durable`. */
function makeInjectable(target: Parameters<ClassDecorator>[0], options: InjectableOptions): void {
  const isInjectable = INJECTABLE_KEYS.some((key) => Reflect.hasOwnMetadata(key, target));
  if (!isInjectable || Object.keys(options).length > 0) Injectable(options)(target);
}
