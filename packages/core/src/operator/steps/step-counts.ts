import type {
  JobFilter,
  JobId,
  JobRow,
  JobState,
  JobStore,
  Page,
  PlanRequest,
  QueueStepsResponse,
  Total,
} from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { getOrAdd } from '../../history/slots.js';
import type { Writable } from '../../runtime/writable.js';
import { hasAnySteps } from '../../steps/read-heads.js';
import { readProgress, type StepProgress, withStates } from './step-progress.js';

/** Counts jobs by their steps. Stores do not index steps, so this reads a row and a head for each job. */

const JOBS_MAX = 200_000;
const STEP_NAMES_MAX = 100;

export type StepCounts = Omit<QueueStepsResponse, 'serverTimeMs'>;

export async function countByStep(store: JobStore, queue: string): Promise<StepCounts> {
  const steps = new Map<string, Writable<StepCounts['steps'][number]>>();
  const filters = (['leased', 'scheduled', 'ready'] as const).map((state) => ({ queue, state }));
  const isComplete = await visitJobs(store, filters, ({ current }, jobId) => {
    if (current === undefined) return;
    const { name, startedAtMs: sinceMs, failures } = current;
    const count = getOrAdd(steps, name, () => ({ name, jobs: 0, failing: 0, oldest: { jobId, sinceMs } }));
    count.jobs++;
    if (failures) count.failing++;
    if (sinceMs <= count.oldest.sinceMs) count.oldest = { jobId, sinceMs };
  });
  const largest = [...steps.values()].sort((one, other) => other.jobs - one.jobs).slice(0, STEP_NAMES_MAX);
  return { steps: largest, isComplete: isComplete && steps.size === largest.length };
}

/** Counts the selected jobs in these states that have done part of their work. */
export async function countHalfDone(
  store: JobStore,
  jobs: PlanRequest,
  states: readonly JobState[],
): Promise<{ halfDone?: Total }> {
  let value = 0;
  let isComplete = true;
  const count = ({ hasWorked }: StepProgress): void => {
    if (hasWorked) value++;
  };
  const open: JobState[] = states.filter((state) => state !== 'completed' && state !== 'cancelled');
  if ('ids' in jobs) {
    const eligible = (await withStates(store, jobs.ids)).filter(({ state }) => open.includes(state));
    (await readProgress(store, eligible)).forEach(count);
  } else
    isComplete = await visitJobs(
      store,
      open.map((state) => ({ ...jobs.all, state })),
      count,
    );
  return value === 0 ? {} : { halfDone: { value, relation: isComplete ? 'exact' : 'atLeast' } };
}

/** @returns false if it stopped at `JOBS_MAX` jobs of a filter */
async function visitJobs(
  store: JobStore,
  filters: readonly JobFilter[],
  visit: (progress: StepProgress, id: JobId) => void,
): Promise<boolean> {
  let isComplete = true;
  for (const filter of (await hasAnySteps(store)) ? filters : []) {
    const read = (cursor?: string) =>
      store.browse(filter, { limit: STORE_LIMITS.pageRowsMax, ...(cursor && { cursor }) });
    let page: Page<JobRow> | undefined = await read();
    for (let jobs = 0; page !== undefined && jobs < JOBS_MAX; jobs += STORE_LIMITS.pageRowsMax) {
      const { rows, next }: Page<JobRow> = page;
      [page] = await Promise.all([
        next === undefined ? undefined : read(next),
        readProgress(store, rows).then((found) => found.forEach(visit)),
      ]);
    }
    isComplete &&= page === undefined;
  }
  return isComplete;
}
