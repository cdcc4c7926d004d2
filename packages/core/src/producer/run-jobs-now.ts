import type {
  ActionOrigin,
  ActionOutcome,
  JobFilter,
  JobId,
  JobStore,
  JobsInState,
  NamedJobs,
} from '@holdfast/contract';
import { checkedActor, checkedSelection, STORE_LIMITS, stepKeys, textProblem } from '@holdfast/contract/internal';
import { sumOfOutcomes } from '../flows/flow-actions.js';
import { jobDetails, matchingPages } from '../job-files/matching-jobs.js';
import { chunksOf } from '../runtime/chunks.js';
import { awaitedSteps, hasAnySteps, readHeads, releaseOf } from '../steps/read-heads.js';
import { hasCallback } from '../steps/storage/step-records.js';

export interface RunNowOutcome extends ActionOutcome {
  /**
   * Maps the id of each job that was skipped, because it waits in `sleep`, `receive` or `spawn`, to `step`. Absent if
   * there are none.
   */
  readonly reasons?: Readonly<Record<JobId, 'step'>>;
}

/** Like `JobStore.runNow`, but skips the jobs that would only replay their steps and wait again. */
export async function runJobsNow(
  store: JobStore<unknown>,
  selection: NamedJobs | { readonly all: JobsInState },
  by: ActionOrigin,
): Promise<RunNowOutcome> {
  checkedSelection(selection);
  checkedActor(by);
  const ids = 'ids' in selection ? [...new Set(selection.ids)] : await jobsToCheck(store, selection.all);
  const waiting = new Set<JobId>();
  for (const batch of chunksOf(ids, STORE_LIMITS.pageRowsMax)) {
    for await (const id of waitingInStep(store, batch)) waiting.add(id);
  }
  if (waiting.size === 0) return store.runNow(selection, by);
  let outcome: ActionOutcome = { matched: waiting.size, done: 0, skipped: { scheduled: waiting.size } };
  const others = ids.filter((id) => !waiting.has(id));
  for (const batch of chunksOf(others, STORE_LIMITS.pieceJobsMax)) {
    outcome = sumOfOutcomes(outcome, await store.runNow({ ...('ids' in selection && selection), ids: batch }, by));
  }
  return { ...outcome, reasons: Object.fromEntries([...waiting].map((id) => [id, 'step'])) };
}

/** Oldest first, so that batches keep the jobs' order. Lists nothing if no job of the store has steps. */
async function jobsToCheck(store: JobStore<unknown>, filter: JobFilter): Promise<JobId[]> {
  const ids: JobId[] = [];
  if (!(await hasAnySteps(store))) return ids;
  for await (const rows of matchingPages(store, filter)) ids.push(...rows.map(({ id }) => id));
  return ids.reverse();
}

/** Reads only the jobs that have steps. The backoff of a step does not count, because `runNow` ends it. */
export async function* waitingInStep(store: JobStore<unknown>, ids: readonly JobId[]): AsyncGenerator<JobId> {
  // Any text can be passed as an id, but not as the key of a head.
  const jobs = ids.filter((id) => !textProblem(stepKeys.head(id), STORE_LIMITS.entryKeyBytesMax)).map((id) => ({ id }));
  const heads = new Map([...(await readHeads(store, jobs))].map(([{ id }, head]) => [id, head]));
  for await (const job of jobDetails(store, [...heads.keys()])) {
    const steps = job.state === 'scheduled' ? awaitedSteps(releaseOf(job), heads.get(job.id)!) : [];
    if (steps.some((step) => !hasCallback(step))) yield job.id;
  }
}
