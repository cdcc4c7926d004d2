import { type Job, type JobContext } from '@holdfast/core';

/**
 * A processor that handles all jobs of its queue in one method, whatever their names, but for those that a method with
 * `@Process('name')` asks for.
 * @example
 * ```ts
 * @Processor('mail')
 * export class MailProcessor extends WorkerHost<{ to: string }> {
 *   async process({ name, payload }: Job<{ to: string }>) {}
 * }
 * ```
 */
export abstract class WorkerHost<Payload = unknown> {
  abstract process(job: Job<Payload>, context: JobContext): unknown;
}
