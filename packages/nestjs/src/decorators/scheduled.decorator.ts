import { addMethodMetadata } from '../processor/decorated-methods.js';
import { type ProcessorFactory, SCHEDULED_METADATA, type ScheduledOptions } from '../processor/processor-metadata.js';

/**
 * Enqueues a job for this `@Process` handler at each tick of a cron expression or an interval. A tick enqueues at most
 * one job however many processes declare the schedule, and none while no such process is running. Can be applied more
 * than once, with different keys. See docs/guides/schedules.md.
 *
 * Set exactly one of `cron` and `everyMs`. `zone` defaults to UTC, not to the machine's time zone. To read the options
 * from configuration, pass `{ inject, useFactory }`. Invalid options fail the boot.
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
