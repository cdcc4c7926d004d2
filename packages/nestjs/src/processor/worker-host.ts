import { type Job, type JobContext } from '@holdfast/core';

/**
 * A processor that handles all jobs of its queue in one method, except those whose names have a method with
 * `@Process('name')`.
 * @example
 * ```ts
 * @Processor('mail')
 * export class MailProcessor extends WorkerHost<{ to: string }> {
 *   async process({ name, payload }: Job<{ to: string }>) {}
 * }
 * ```
 */
export abstract class WorkerHost<Payload = unknown> {
  /** Handles one job. Its return value is the job's result, and throwing fails the attempt. */
  abstract process(job: Job<Payload>, context: JobContext): unknown;
}
