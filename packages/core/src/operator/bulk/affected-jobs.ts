/** Narrows a store's plan, which counts every matching job, to the jobs that an action applies to. */
import type { BulkTarget, JobFilter, JobRow, JobState, JobStore, SelectionPlan } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { matchingJobs } from '../../job-files/matching-jobs.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { withStates } from '../steps/step-progress.js';
import { excludedIds, filterOf, planRequest } from './bulk-plan.js';

export type AffectedJobs = Pick<SelectionPlan, 'queues' | 'samples'>;
type Deduction = Pick<JobRow, 'id' | 'queue'>;

/** The excluded jobs that the plan has counted. Others no longer match the filter, or never did. */
export async function excludedJobs(store: JobStore, target: BulkTarget, plan: SelectionPlan): Promise<JobRow[]> {
  const filter = filterOf(target) ?? {};
  // The id of a job that does not exist would be searched for as a prefix.
  const existing = await withStates(store, [...excludedIds(target)]);
  const rows = await mapInBatches(
    existing.filter(({ id }) => matchesIdTerm(id, filter, plan)),
    ({ id }) => Array.fromAsync(matchingJobs(store, { ...filter, id })),
  );
  return rows.flat();
}

/** The term is either a whole id, which matches one job, or a prefix. */
function matchesIdTerm(id: string, { id: term }: JobFilter, { matched, samples }: SelectionPlan): boolean {
  return term === undefined || (matched.value > 1 ? id.startsWith(term) : samples.includes(id));
}

/** The queues and examples of the plan's jobs in these states. */
export async function jobsInStates(
  store: JobStore,
  target: BulkTarget,
  plan: SelectionPlan,
  states: readonly JobState[],
  limit: { readonly scanMax?: number },
): Promise<AffectedJobs> {
  const count = states.reduce((sum, state) => sum + (plan.states[state] ?? 0), 0);
  if (count === 0) return { queues: [], samples: [] };
  if (count === plan.matched.value - (plan.states.missing ?? 0)) return plan;
  const jobs = planRequest(target);
  if ('ids' in jobs) {
    const ids = (await withStates(store, jobs.ids)).filter(({ state }) => states.includes(state)).map(({ id }) => id);
    return ids.length === 0 ? { queues: [], samples: [] } : store.plan({ ids });
  }
  const parts = await mapInBatches(states, (state) => store.plan({ all: { ...jobs.all, state } }, limit));
  const samples = parts.flatMap((part) => part.samples);
  // The parts were counted a moment later, so on a busy queue their sum would differ from the total.
  if (plan.queues.length === 1) return { queues: [{ ...plan.queues[0]!, count }], samples };
  return { queues: sumByQueue(parts.flatMap(({ queues }) => queues)), samples };
}

export function without({ queues, samples }: AffectedJobs, jobs: readonly Deduction[]): AffectedJobs {
  const ids = new Set(jobs.map(({ id }) => id));
  return {
    queues: sumByQueue([...queues, ...jobs.map(({ queue }) => ({ queue, count: -1 }))]),
    samples: samples.filter((id) => !ids.has(id)),
  };
}

function sumByQueue(counts: AffectedJobs['queues']): AffectedJobs['queues'] {
  const sums = new Map<string, number>();
  for (const { queue, count } of counts) sums.set(queue, (sums.get(queue) ?? 0) + count);
  return [...sums]
    .map(([queue, count]) => ({ queue, count }))
    .filter(({ count }) => count > 0)
    .sort((one, other) => other.count - one.count)
    .slice(0, STORE_LIMITS.planQueuesMax);
}
