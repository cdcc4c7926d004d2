/**
 * Only a job that died in an attempt can be retried, so the import claims and fails each failed job itself. No store
 * can reserve a job for one worker, so this needs a queue without workers and without ready jobs.
 */
import type { ActionOrigin, JobDetail, JobError, JobId, JobStore } from '@holdfast/contract';
import { digestOf } from './convert-job.js';

const WORKER = 'holdfast import-bullmq';
const LEASE_MS = 60_000;

/** If the import is killed, the jobs that it has not claimed expire, and the others die with their only attempt. */
export const FAILED_JOB_OPTIONS = { maxAttempts: 1, expiresInMs: 5000 };

/** @returns why the queue cannot take failed jobs now, if it cannot */
export async function failedJobsProblem(store: JobStore, queue: string): Promise<string | undefined> {
  const worker = (await store.workers?.())?.find(({ name, queues }) => name !== WORKER && queues.includes(queue));
  if (worker) return `the worker ${worker.name} could run it; stop the application and import again`;
  const [summary] = await store.queues([queue]);
  if (summary?.counts.ready) return 'the queue has ready jobs; let them finish, stop the workers and import again';
  return summary?.paused && 'the queue is paused; resume it and import again';
}

/** @returns the jobs that could not be claimed, which were removed again */
export async function failJobs(
  store: JobStore,
  queue: string,
  errors: ReadonlyMap<JobId, JobError>,
  by: ActionOrigin,
): Promise<Set<JobId>> {
  const remaining = new Set(errors.keys());
  while (remaining.size > 0) {
    const leased = await store.claim({ queues: [queue], limit: remaining.size, leaseMs: LEASE_MS, worker: WORKER });
    const others = leased.filter(({ id }) => !errors.has(id));
    if (others.length > 0) await store.release(others.map(({ id, token }) => ({ id, token })));
    const own = leased.filter(({ id }) => errors.has(id));
    if (own.length === 0) break;
    // biome-ignore lint/suspicious/noThenProperty: the contract names this field, and it is not a function.
    await store.fail(own.map(({ id, token }) => ({ id, token, error: errors.get(id)!, then: 'dead' })));
    for (const { id } of own) remaining.delete(id);
  }
  await discard(store, [...remaining], by);
  return remaining;
}

/** Removes the jobs of an interrupted batch that did not get their error. @returns the digests of the others */
export async function recoverFailedJobs(
  store: JobStore,
  queue: string,
  digests: readonly string[],
  by: ActionOrigin,
): Promise<string[]> {
  const unseen = new Set(digests);
  const imported: string[] = [];
  const incomplete: JobId[] = [];
  let cursor: string | undefined;
  do {
    const page = await store.browse({ queue }, { limit: 200, ...(cursor && { cursor }) });
    const candidates = page.rows.filter(({ maxAttempts }) => maxAttempts === 1);
    for (const job of await Promise.all(candidates.map(({ id }) => store.job(id)))) {
      const digest = digestOf(job?.headers);
      if (job === undefined || job.clonedFrom !== undefined || !unseen.delete(digest)) continue;
      if (isIncomplete(job)) incomplete.push(job.id);
      else imported.push(digest);
    }
    cursor = page.next;
  } while (cursor !== undefined && unseen.size > 0);
  await discard(store, incomplete, by);
  return imported;
}

function isIncomplete({ acts, attemptLog }: JobDetail): boolean {
  const wasRetried = acts.some(({ act }) => act === 'redrive');
  return !wasRetried && attemptLog.every(({ worker, outcome }) => worker === WORKER && outcome !== 'failed');
}

async function discard(store: JobStore, ids: readonly JobId[], by: ActionOrigin): Promise<void> {
  if (ids.length === 0) return;
  await store.cancel({ ids }, by);
  await store.remove({ ids }, by);
}
