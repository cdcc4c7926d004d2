import type { FlowId, JobDetail, JobId, JobStore } from '@holdfast/contract';
import { isUnfinished, storedJobs } from '../flows/storage/flow-jobs.js';
import { readSteps } from './storage/read-steps.js';

/**
 * The unfinished jobs that a job has spawned and waits for.
 * @param starting The flow of a wait that is about to begin, which the recorded steps may not show yet.
 */
export async function awaitedChildren(store: JobStore, job: JobDetail, starting?: FlowId): Promise<JobId[]> {
  const steps = job.attemptLog.length === 0 ? [] : await readSteps(store, job, () => undefined);
  const flowId = starting ?? steps.find(({ kind, state }) => kind === 'spawn' && state === 'waiting')?.flowId;
  const ids: JobId[] = [];
  if (flowId === undefined) return ids;
  for await (const jobs of storedJobs(store, flowId)) ids.push(...jobs.filter(isUnfinished).map(({ id }) => id));
  return ids;
}

/** Yields these jobs, the jobs that they have spawned and wait for, and so on. */
export async function* withAwaitedDescendants(store: JobStore, ids: readonly JobId[]): AsyncGenerator<JobDetail> {
  for (const id of ids) {
    const job = await store.job(id);
    if (job === undefined) continue;
    yield job;
    if (job.state === 'scheduled') yield* withAwaitedDescendants(store, await awaitedChildren(store, job));
  }
}
