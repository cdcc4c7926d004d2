/**
 * Finds the dead jobs that a retry is unlikely to help. They are reported but still retried, because only a run shows
 * whether the deployed handler catches the failure.
 */
import type {
  ActionOutcome,
  FinalFailures,
  JobError,
  JobFilter,
  JobId,
  JobRow,
  JobStore,
  RedriveOutcome,
} from '@holdfast/contract';
import { describedValue, STORE_LIMITS } from '@holdfast/contract/rules';
import { matchingPages } from '../job-files/matching-jobs.js';
import { chunksOf } from '../runtime/chunks.js';
import { hasAnySteps, readHeads } from './read-heads.js';
import type { StepRecord } from './storage/step-records.js';

const SAMPLE_MAX = 10;

type Store = Pick<JobStore, 'job'> & Partial<JobStore>;
type Jobs = { readonly ids: readonly JobId[] } | { readonly all: JobFilter };

export async function findFinalFailures(store: Store, jobs: Jobs): Promise<Pick<RedriveOutcome, 'finalFailures'>> {
  const sample: FinalFailures['sample'][number][] = [];
  let total = 0;
  for await (const rows of candidates(store, jobs)) {
    for (const [{ id, lastError }, { steps }] of await readHeads(store, rows)) {
      const step = blockingStep(steps, lastError);
      if (step !== undefined && ++total <= SAMPLE_MAX) sample.push({ jobId: id, step: step.name });
    }
  }
  return total === 0 ? {} : { finalFailures: { total, sample } };
}

/** Calls `redrive`, and adds the final failures of its jobs to the outcome. */
export async function withFinalFailures(
  store: Store,
  jobs: Jobs,
  redrive: () => Promise<ActionOutcome>,
): Promise<RedriveOutcome> {
  // `redrive` has its own errors for an invalid selection and for a store that is unavailable.
  const found = await findFinalFailures(store, jobs).catch(() => ({}));
  return { ...(await redrive()), ...found };
}

/** The failed step that an error names, followed by the step inside it that its own error names, and so on. */
export function failureChain(steps: readonly StepRecord[], error: JobError | undefined, parent?: string): StepRecord[] {
  const isNamed = ({ name }: StepRecord) => error?.message.includes(`The step ${describedValue(name)} failed`);
  const step = steps.find((one) => one.state === 'failed' && one.parent === parent && isNamed(one));
  return step === undefined ? [] : [step, ...failureChain(steps, step.error, step.name)];
}

/** A handler can throw an error of its own instead. A final failure then counts if no step is left to retry. */
function blockingStep(steps: readonly StepRecord[], error: JobError | undefined): StepRecord | undefined {
  const chain = failureChain(steps, error);
  if (chain.length > 0) return chain.findLast(({ isFinal }) => isFinal);
  const unfinished = steps.filter(({ state, parent }) => state !== 'completed' && parent === undefined);
  return unfinished.every(({ isFinal }) => isFinal) ? unfinished.at(-1) : undefined;
}

/** Pages of dead jobs, which include all the selected ones that have a final failure. */
async function* candidates(store: Store, jobs: Jobs): AsyncGenerator<readonly JobRow[]> {
  if ('all' in jobs) {
    const filter: JobFilter = { state: 'dead', ...jobs.all };
    const browse = store.browse?.bind(store);
    if (filter.state === 'dead' && browse && (await hasAnySteps(store))) yield* matchingPages({ browse }, filter);
    return;
  }
  for (const ids of chunksOf([...new Set(jobs.ids)], STORE_LIMITS.pageRowsMax)) {
    for (const [{ id }, { steps }] of await readHeads(
      store,
      ids.map((id) => ({ id })),
    )) {
      // One at a time, because each comes with its payload.
      const job = steps.some(({ isFinal }) => isFinal) ? await store.job(id) : undefined;
      if (job?.state === 'dead') yield [job];
    }
  }
}
