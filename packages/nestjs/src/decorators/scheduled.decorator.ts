import { addMethodMetadata } from '../processor/decorated-methods.js';
import { type ProcessorFactory, SCHEDULED_METADATA, type ScheduledOptions } from '../processor/processor-metadata.js';

/**
 * Enqueues a job for this `@Process` handler at each tick of a cron expression or an interval. The schedule is kept in
 * the store, and a tick enqueues at most one job however many processes declare it. Can be applied more than once, with
 * different keys. Invalid options fail the boot.
 *
 * `zone` defaults to UTC, not to the machine's time zone. To read the options from configuration, pass
 * `{ inject, useFactory }`.
 * @example
 * ```ts
 * @Process('report')
 * @Scheduled({ cron: '0 3 * * *', zone: 'Europe/Berlin' })
 * report() {}
 * ```
 */
export function Scheduled(options: ScheduledOptions | ProcessorFactory<ScheduledOptions>) {
  return <Method extends (...args: never[]) => unknown>(
    target: object,
    key: string | symbol,
    descriptor: TypedPropertyDescriptor<Method>,
  ): void => {
    addMethodMetadata(SCHEDULED_METADATA, options, target, key, descriptor.value!);
  };
}
