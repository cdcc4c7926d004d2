import type { CurrentStep, JobId, JobRow, JobStep, JobStore, JobsResponse } from '@holdfast/contract';
import { errorSummary, readPrefix, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { statesOf } from '../../flows/storage/current-states.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { readHeads } from '../../steps/read-heads.js';
import {
  awaitsRetry,
  FAILING_KEPT_MS,
  type FailingStep,
  hasCallback,
  type StepRecord,
} from '../../steps/storage/step-records.js';

/** Reads how far many jobs have come, from the heads of their steps alone. */

const FAILING_STEPS_MAX = 5000;

export type ListedJob = Pick<JobRow, 'id' | 'state'> & { readonly enqueuedAtMs?: number };

export interface StepProgress {
  /** Absent if the job is between two steps. */
  readonly current: StepRecord | undefined;
  readonly unfinished: readonly StepRecord[];
  /** Whether a step has had an effect, unlike a mere wait. */
  readonly hasWorked: boolean;
  /** The job's attempt that last recorded a step. */
  readonly attempt: number;
}

/** Leaves out the jobs that are completed or cancelled, or have no readable steps. */
export async function readProgress(store: JobStore, jobs: readonly ListedJob[]): Promise<Map<JobId, StepProgress>> {
  const found = new Map<JobId, StepProgress>();
  const open = jobs.filter(({ state }) => state !== 'completed' && state !== 'cancelled');
  for (const [{ id }, head] of await readHeads(store, open)) {
    const unfinished = head.steps.filter(({ state, isFinal }) => state !== 'completed' && !isFinal);
    const current = unfinished.find(({ name }) => name === head.latest) ?? unfinished.findLast(hasCallback);
    const hasWorked = head.pages > 0 || head.steps.some(hasHadEffect);
    found.set(id, { current, unfinished, hasWorked, attempt: head.run?.[0] ?? 1 });
  }
  return found;
}

/** Whether the job sleeps, or waits for a message or spawned jobs. */
export function isInWait({ state }: ListedJob, progress: StepProgress | undefined): boolean {
  return state === 'scheduled' && progress?.current?.state === 'waiting' && !hasCallback(progress.current);
}

/** A job is at its current step, and at each of its parallel steps that wait for a retry. */
export function stepsAt(progress: StepProgress | undefined): StepRecord[] {
  const isAt = (step: StepRecord) => step === progress?.current || (step.state === 'waiting' && hasCallback(step));
  return progress?.unfinished.filter(isAt) ?? [];
}

export function isAtStep(progress: StepProgress | undefined, name: string): boolean {
  return stepsAt(progress).some((step) => step.name === name);
}

/** Defines `state:retrying`. A step's retry uses no attempt of its job, so stores do not know of it. */
export function isRetrying(
  { state, attempts, runAtMs }: Pick<JobRow, 'state' | 'attempts' | 'runAtMs'>,
  steps: readonly JobStep[] = [],
): boolean {
  // The job has left behind a step whose retry is due long before it wakes, and the list of failing steps drops that.
  const isAwaited = (step: JobStep): boolean => awaitsRetry(step) && runAtMs < (step.untilMs ?? 0) + FAILING_KEPT_MS;
  return state === 'scheduled' && (attempts > 0 || steps.some(isAwaited));
}

/** Adds to each row what its steps say. The error of a step that is being retried is shown as the job's own. */
export async function withSteps(
  store: JobStore,
  rows: JobsResponse['rows'],
  shownError: (id: JobId, error: FailingStep['error']) => Promise<FailingStep['error']>,
): Promise<JobsResponse['rows']> {
  const progress = await readProgress(store, rows);
  return mapInBatches(rows, async (row) => {
    const { current: step, unfinished } = progress.get(row.id) ?? {};
    const failed = step?.state === 'waiting' && step.error ? step : unfinished?.find(awaitsRetry);
    const error = row.state !== 'dead' && failed?.error;
    return {
      ...row,
      ...(isRetrying(row, unfinished) && { retrying: true as const }),
      ...(step && { step: shownStep(step) }),
      ...(error && { lastError: await shownError(row.id, error) }),
    };
  });
}

/** Like `withSteps`, without redaction. */
export function withStepErrors(store: JobStore, rows: JobsResponse['rows']): Promise<JobsResponse['rows']> {
  return withSteps(store, rows, async (_, error) => ({ ...error, message: errorSummary(error.message) }));
}

function shownStep({ name, kind, state, startedAtMs, messages, failures }: StepRecord): CurrentStep {
  return { name, kind, state, startedAtMs, ...(messages && { messages }), ...(failures && { failures }) };
}

/** Cheap. If it is false, the jobs that are retrying are exactly those that have used an attempt. */
export async function mayHaveFailingSteps(store: JobStore): Promise<boolean> {
  const page = await store.entries({ namespace: STEPS_NAMESPACE, prefix: stepKeys.failure(''), limit: 1 });
  return page.entries.length > 0;
}

/** The steps of unfinished jobs that are being retried, up to `max`. */
export async function readFailingSteps(store: JobStore, max = FAILING_STEPS_MAX): Promise<FailingStep[]> {
  const found: FailingStep[] = [];
  for await (const listed of listedFailures(store)) {
    const jobs = await withStates(
      store,
      listed.map(({ jobId }) => jobId),
    );
    const progress = await readProgress(
      store,
      jobs.filter(({ state }) => state !== 'dead'),
    );
    found.push(...listed.filter(({ jobId, step }) => isFailing(progress.get(jobId), step)));
    if (found.length >= max) break;
  }
  return found;
}

/** The list of failing steps, a page at a time. It can include steps that are no longer being retried. */
export async function* listedFailures(store: JobStore): AsyncGenerator<FailingStep[]> {
  for await (const { entries } of readPrefix(store, STEPS_NAMESPACE, stepKeys.failure(''))) {
    yield entries.map(({ value }): FailingStep => JSON.parse(value));
  }
}

export function isFailing(progress: StepProgress | undefined, step: string): boolean {
  return progress?.unfinished.some(({ name, failures }) => name === step && failures) === true;
}

/** Leaves out the jobs that do not exist. */
export async function withStates(store: JobStore, ids: readonly JobId[]): Promise<ListedJob[]> {
  const states = await statesOf(store, ids);
  return states.flatMap((state, index) => (state === 'missing' ? [] : { id: ids[index]!, state }));
}

function hasHadEffect(step: StepRecord): boolean {
  return (
    (hasCallback(step) && step.state === 'completed') || (step.cursor ?? step.flowId ?? step.message) !== undefined
  );
}
