/** Recognizes code that was ported from BullMQ, and would otherwise do nothing without an error. */

import type { JobId, JobStore } from '@holdfast/contract';
import { warnOnce } from '../runtime/warn-once.js';

export const BULL_PROPERTIES: ReadonlySet<PropertyKey> = new Set(['data', 'opts', 'attemptsMade']);

export function warnOfBullProperty(store: object, queue: string): void {
  warnOnce(
    store,
    'BullMQ properties',
    `Code reads data, opts or attemptsMade from a job of the queue ${JSON.stringify(queue)}. These BullMQ properties ` +
      'are undefined. Use job.payload instead of job.data, and job.maxAttempts instead of job.opts.attempts. Instead ' +
      'of job.attemptsMade, use job.attempt, which starts at 1.',
  );
}

/**
 * Describes the mistake of passing a dedupe key as an id, if that is why `id` matched no job. The text omits the key,
 * which may be personal data. Never rejects.
 */
export async function keyAsIdProblem(
  store: Pick<JobStore, 'keyHolder'>,
  queue: string,
  id: JobId,
): Promise<string | undefined> {
  // The lookup rejects any text that is not a valid key.
  const holder = await store.keyHolder(queue, id).catch(() => undefined);
  // All ids of a store start with the same tag. An application can use the id of a deleted job as a key.
  if (holder === undefined || holder.split('-')[0] === id.split('-')[0]) return undefined;
  return (
    `The queue ${JSON.stringify(queue)} was given a dedupe key in place of a job id, and found no job. Unlike ` +
    "BullMQ's jobId, a key is not the job's id. Find the job with queue.jobByKey(key), and use its id."
  );
}
