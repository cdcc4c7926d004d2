import { addMethodMetadata } from '../processor/decorated-methods.js';
import { type ProcessorFactory, SCHEDULED_METADATA, type ScheduledOptions } from '../processor/processor-metadata.js';

/**
 * Enqueues a job for this `@Process` handler at each tick of a cron expression or an interval. The schedule is kept in
 * the store, and a tick enqueues at most one job however many processes declare it. Can be applied more than once, with
 * different keys. Invalid options fail the boot.
 *
 * Set exactly one of `cron` and `everyMs`. `zone` defaults to UTC, not to the machine's time zone. To read the options
 * from configuration, pass `{ inject, useFactory }`.
 *
 * The process declares the schedule after its last bootstrap hook, unless it has `scheduler: false`. The schedule ticks
 * only while at least one such process is running. You can pause it, but `queue.schedule` and `removeSchedule` throw
 * `ScheduleDeclaredError` for its key. See docs/guides/schedules.md#deployments.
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
