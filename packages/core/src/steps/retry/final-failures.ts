/**
 * Finds the dead jobs that a retry is unlikely to help. They are reported but still retried, because only a run shows
 * whether the deployed handler catches the failure.
 */

import type { JobError, JobId, JobStore } from '@holdfast/contract';
import { describedValue, identityOf, readEarlierLimit } from '@holdfast/contract/internal';
import type { RetryEnd } from '../../errors/job-error.js';
import { statesOf } from '../../flows/storage/current-states.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { needsChildren, stepsOfJobs } from '../spawn-records.js';
import type { Head, StepRecord } from '../storage/step-records.js';

/** A job whose handler has rethrown a final failure. */
interface RethrownFailure {
  readonly head: Head;
  readonly steps: readonly StepRecord[];
  /** See `thrownSteps`. */
  readonly thrown: readonly StepRecord[];
}

export interface BlockedJob {
  readonly jobId: JobId;
  /** The step whose failure has ended the job, if an ordinary retry replays it. */
  readonly step: string | undefined;
  /** The failures that `resetFailedStep` resets, in this job or in those that it has spawned. */
  readonly rethrown: readonly RethrownFailure[];
  /** A step that still holds a failure after those resets. */
  readonly remainingStep: string | undefined;
}

export async function findBlockedJobs(store: JobStore, ids: readonly JobId[]): Promise<BlockedJob[]> {
  const candidates = new Map<JobId, Omit<RethrownFailure, 'thrown'>>();
  for await (const stored of stepsOfJobs(store, [...new Set(ids)]))
    if (stored.steps.some(holdsFailure)) candidates.set(stored.head.jobId, stored);
  const blocked: BlockedJob[] = [];
  for await (const job of jobDetails(store, [...candidates.keys()])) {
    const { head, steps } = candidates.get(job.id)!;
    if (job.state !== 'dead' || head.identity !== identityOf(job)) continue;
    const cause = await findCause(store, { head, steps, thrown: thrownSteps(steps, job.attemptLog.at(-1)?.error) });
    if (cause !== undefined) blocked.push({ jobId: job.id, ...cause });
  }
  return blocked;
}

/** The failed steps whose errors ended a handler, or the callback of `parent`, each followed by those inside it. */
export function thrownSteps(steps: readonly StepRecord[], error: JobError | undefined, parent?: string): StepRecord[] {
  // Release 0.1.0 did not record `isRethrown`, so only the error's text identifies its steps.
  const text = `${error?.message}\n${error?.stack}`;
  const wasThrown = ({ name, isFinal, isRethrown }: StepRecord) =>
    !isFinal || (isRethrown ?? text.includes(`The step ${describedValue(name)} failed`));
  return steps
    .filter((step) => step.state === 'failed' && step.parent === parent && wasThrown(step))
    .flatMap((step) => [step, ...thrownSteps(steps, step.error, step.name)]);
}

/** Why the step was not retried whose failure has led to this error. The steps around it only pass that failure on. */
export function endBehind(steps: readonly StepRecord[], error: JobError): RetryEnd | undefined {
  return thrownSteps(steps, error)
    .map(({ end, retryLimit }) => end ?? (retryLimit && readEarlierLimit(retryLimit.reason)))
    .find((end): end is RetryEnd => end?.endedBy !== undefined && end.endedBy !== 'unrecoverable');
}

async function findCause(store: JobStore, job: RethrownFailure): Promise<Omit<BlockedJob, 'jobId'> | undefined> {
  const { steps, thrown } = job;
  const final = thrown.findLast(({ isFinal }) => isFinal);
  if (final !== undefined) {
    const remaining = steps.find((step) => step.isFinal && !thrown.includes(step));
    return { step: final.name, rethrown: [job], remainingStep: remaining?.name };
  }
  const last = lastFailure(steps);
  if (last === undefined) {
    const unhandled = unhandledFailure(job);
    return unhandled && { step: undefined, rethrown: [], remainingStep: unhandled.name };
  }
  const step = last.name;
  if (last.outcomes === undefined || !needsChildren(last, steps)) return { step, rethrown: [], remainingStep: step };

  // The job passes its retry on to its children, so it is blocked only if one of them is.
  const ids = last.outcomes.filter(({ state }) => state !== 'completed').map(({ jobId }) => jobId);
  const isLost = (await statesOf(store, ids)).some((state) => state === 'cancelled' || state === 'missing');
  const children = await findBlockedJobs(store, ids);
  if (!isLost && children.length === 0) return undefined;
  const stepIf = (field: 'step' | 'remainingStep'): string | undefined =>
    isLost || children.some((child) => child[field] !== undefined) ? step : undefined;
  const rethrown = children.flatMap((child) => child.rethrown);
  return { step: stepIf('step'), rethrown, remainingStep: stepIf('remainingStep') };
}

/**
 * A final failure after which no step has completed, because the step that reacts to it has failed too. The code has
 * not had the chance to rethrow it, so `resetFailedStep` leaves it in place.
 */
function unhandledFailure({ steps, thrown }: RethrownFailure): StepRecord | undefined {
  const isHandled = ({ parent, order, endedAtMs = 0 }: StepRecord): boolean =>
    steps.some(
      (step) =>
        step.state === 'completed' && step.parent === parent && step.order > order && step.startedAtMs >= endedAtMs,
    );
  return steps.findLast(
    (step) => step.isFinal && thrown.some(({ parent }) => parent === step.parent) && !isHandled(step),
  );
}

/** For code that has thrown an error of its own: the last failure that it saw, if it has no step left to retry. */
function lastFailure(all: readonly StepRecord[], parent?: string): StepRecord | undefined {
  const steps = all.filter((step) => step.parent === parent);
  const retried = steps.filter((step) => step.state !== 'completed' && !holdsFailure(step));
  if (retried.length === 0) return steps.findLast(holdsFailure);
  return retried.map(({ name }) => lastFailure(all, name)).find((step) => step !== undefined);
}

/** Whether a replay of the step throws, or returns a timeout or unsuccessful jobs. */
function holdsFailure({ kind, state, isFinal, message, outcomes = [] }: StepRecord): boolean {
  if (state !== 'completed') return isFinal === true;
  return kind === 'receive' ? message === undefined : outcomes.some((outcome) => outcome.state !== 'completed');
}
