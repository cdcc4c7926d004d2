import type { ActionOrigin, ActionOutcome, JobId, JobStore, Selection } from '@holdfast/contract';
import { identityOf, readKeys, STEPS_ACTOR, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { statesOf } from '../flows/storage/current-states.js';
import { matchingPages } from '../job-files/matching-jobs.js';
import type { Head } from './storage/step-records.js';

/**
 * Like `JobStore.transfer`, which the store must implement. It also wakes the jobs that are waiting for a message to a
 * key, so that they start to wait in their new queue too.
 */
export async function transferJobs(
  store: JobStore,
  selection: Selection,
  queue: string,
  by: ActionOrigin,
): Promise<ActionOutcome> {
  const outcome = await store.transfer(selection, queue, by);
  if (outcome.done === 0) return outcome;
  for await (const ids of 'ids' in selection ? [selection.ids] : scheduledIn(store, queue))
    await wakeReceivers(store, ids);
  return outcome;
}

async function* scheduledIn(store: JobStore, queue: string): AsyncGenerator<JobId[]> {
  for await (const rows of matchingPages(store, { queue, state: 'scheduled' })) yield rows.map(({ id }) => id);
}

async function wakeReceivers(store: JobStore, candidates: readonly JobId[]): Promise<void> {
  // A selection may contain any text, which need not be valid in a key.
  const states = await statesOf(store, candidates);
  const scheduled = new Set(candidates.filter((_, index) => states[index] === 'scheduled'));
  const { entries } = await readKeys(store, STEPS_NAMESPACE, [...scheduled].map(stepKeys.head));
  const ids: JobId[] = [];
  for (const { jobId, identity, steps, latest } of entries.map(({ value }): Head => JSON.parse(value))) {
    const mailbox = steps.find(({ name, state }) => name === latest && state === 'waiting')?.mailbox;
    const job = mailbox && (await store.job(jobId));
    if (job !== undefined && job.queue !== mailbox?.queue && identityOf(job) === identity) ids.push(jobId);
  }
  if (ids.length > 0) await store.runNow({ ids }, { actor: STEPS_ACTOR });
}
