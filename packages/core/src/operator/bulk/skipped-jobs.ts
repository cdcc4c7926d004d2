/** Decides which jobs an action skips although their state allows it. Previews and operations share this decision. */
import type { BulkAction, JobId, JobRow, JobStore, SkipReason } from '@holdfast/contract';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { jobsToSkip, suspensionOf } from '../../producer/reschedule-jobs.js';
import { waitingInStep } from '../../producer/run-jobs-now.js';

export type Candidate = Pick<JobRow, 'id' | 'queue' | 'state' | 'suspended' | 'attempts' | 'runAtMs' | 'enqueuedAtMs'>;

/** Keeps no payloads, and leaves out the jobs that do not exist. */
export async function readCandidates(store: JobStore, ids: readonly JobId[]): Promise<Candidate[]> {
  const jobs: Candidate[] = [];
  for await (const { id, queue, state, suspended, attempts, runAtMs, enqueuedAtMs } of jobDetails(store, ids))
    jobs.push({ id, queue, state, attempts, runAtMs, enqueuedAtMs, ...(suspended && { suspended }) });
  return jobs;
}

/** Whether `skippedAmong` can find any job. For a retry, see `JobRetry`. */
export function hasExceptions({ kind }: BulkAction): boolean {
  return kind === 'transfer' || kind === 'runNow' || kind === 'reschedule';
}

export async function skippedAmong(
  store: JobStore,
  action: BulkAction,
  candidates: readonly Candidate[],
): Promise<Map<JobId, SkipReason>> {
  const skipped = new Map<JobId, SkipReason>();
  const waiting = candidates.filter(({ state }) => state === 'scheduled' || state === 'ready');
  const ids = waiting.map(({ id }) => id);
  if (action.kind === 'transfer') {
    for (const { id, queue } of waiting) if (queue === action.queue) skipped.set(id, 'sameQueue');
  } else if (action.kind === 'reschedule') {
    for (const { id, reason } of await jobsToSkip(store, ids, action.runAtMs)) skipped.set(id, reason);
  } else if (action.kind === 'runNow') {
    const suspended = waiting.filter((job) => job.suspended).map(({ id }) => id);
    for await (const job of jobDetails(store, suspended)) skipped.set(job.id, suspensionOf(job));
    for await (const id of waitingInStep(store, ids)) skipped.set(id, 'step');
  }
  return skipped;
}

export function countEach<Key extends string>(keys: Iterable<Key>): Partial<Record<Key, number>> {
  const counts: Partial<Record<Key, number>> = {};
  for (const key of keys) counts[key] = (counts[key] ?? 0) + 1;
  return counts;
}

export function totalOf(counts: Readonly<Record<string, number | undefined>> = {}): number {
  return Object.values(counts).reduce((sum: number, count = 0) => sum + count, 0);
}
