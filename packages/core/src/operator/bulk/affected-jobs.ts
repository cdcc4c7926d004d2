/** The queues and examples that the preview of a bulk action names. A store's plan has those of all matching jobs. */
import type { BulkTarget, JobId, JobRow, JobStore, SelectionPlan } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { waitingInStep } from '../../producer/run-jobs-now.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { eligibleStates, planRequest, type TargetCounts } from './bulk-plan.js';

const SAMPLES_MAX = 5;

type AffectedJobs = Pick<SelectionPlan, 'queues' | 'samples'>;

/** Leaves out the jobs that the action would skip. */
export async function affectedJobs(
  store: JobStore,
  target: BulkTarget,
  counts: TargetCounts,
  limit: { readonly scanMax: number },
): Promise<AffectedJobs> {
  const { selection, eligible, skipped = new Set() } = counts;
  if (eligible === 0) return { queues: [], samples: [] };
  const parts = await inEligibleStates(store, target, counts, limit);
  const candidates = parts.flatMap(({ samples }) => samples).filter((id) => !skipped.has(id));
  const samples = (await withoutWaiting(store, target, candidates)).slice(0, SAMPLES_MAX);
  // The parts were counted a moment later, so on a busy queue their sum would differ from the total.
  if (selection.queues.length === 1) return { queues: [{ ...selection.queues[0]!, count: eligible }], samples };
  const deductions = (await readJobs(store, [...skipped])).map(({ queue }) => ({ queue, count: -1 }));
  return { queues: sumByQueue([...parts.flatMap(({ queues }) => queues), ...deductions]), samples };
}

async function inEligibleStates(
  store: JobStore,
  target: BulkTarget,
  { selection, ineligible: { missing: _missing, ...ineligible } }: TargetCounts,
  limit: { readonly scanMax: number },
): Promise<AffectedJobs[]> {
  if (!Object.values(ineligible).some(Boolean)) return [selection];
  const states = eligibleStates(target).filter((state) => selection.states[state]);
  const jobs = planRequest(target);
  if ('all' in jobs) return mapInBatches(states, (state) => store.plan({ all: { ...jobs.all, state } }, limit));
  const ids = (await readJobs(store, jobs.ids)).filter(({ state }) => states.includes(state)).map(({ id }) => id);
  return ids.length === 0 ? [] : [await store.plan({ ids })];
}

/** A change of time skips the jobs that wait for another job or in a step, although they are scheduled. */
async function withoutWaiting(store: JobStore, { act }: BulkTarget, ids: JobId[]): Promise<JobId[]> {
  if (act.kind !== 'runNow' && act.kind !== 'reschedule') return ids;
  const free = new Set((await readJobs(store, ids)).filter(({ suspended }) => !suspended).map(({ id }) => id));
  for await (const id of waitingInStep(store, ids)) free.delete(id);
  return [...free];
}

/** Keeps no payloads. */
async function readJobs(
  store: JobStore,
  ids: readonly JobId[],
): Promise<Pick<JobRow, 'id' | 'queue' | 'state' | 'suspended'>[]> {
  const jobs = await mapInBatches(ids, async (id) => {
    const job = await store.job(id);
    return job ? [{ id, queue: job.queue, state: job.state, ...(job.suspended && { suspended: job.suspended }) }] : [];
  });
  return jobs.flat();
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
