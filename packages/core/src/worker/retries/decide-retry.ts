import { HoldfastError, type JobDetail } from '@holdfast/contract';
import { DEFAULT_MAX_ATTEMPTS } from '@holdfast/contract/internal';
import { readOr } from '../../errors/error-cause.js';
import { isUnrecoverable, requestedDelayMs } from '../../errors/handler-errors.js';
import type { RetryEnd } from '../../errors/job-error.js';
import { endsWithin } from '../../runtime/delays.js';
import { withProperties } from '../../steps/handler/error-copies.js';
import type { StepParts } from '../../steps/recording/step-parts.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { EffectiveJob } from '../effective-job.js';
import type { Failure, RetryDecision } from '../outcomes/outcome.js';
import { backoffAttemptOf, backoffMsOf, usedAttemptsOf, withRestoredAttempts } from './built-in-attempts.js';
import type { RerunThrottle } from './rerun-throttle.js';
import type { RetryLimits } from './retry-limits.js';
import { storedLimitOf, wantedLimitOf } from './stored-limit.js';

export interface RetryParts extends Pick<StepParts, 'store' | 'clock' | 'namedDelayMs' | 'retryOnError'> {
  readonly retryLimits: RetryLimits;
  readonly throttle: RerunThrottle;
}

/**
 * Decides whether a job whose attempt has failed is retried, and when. The first rule that applies wins. Returns a
 * promise only if that takes a call to the store.
 */
export function decideRetry(
  run: RunningJob,
  { thrown, origin, rejectedBy }: Failure,
  parts: RetryParts,
): RetryDecision | Promise<RetryDecision> {
  const { eventJob, startedAtMs } = run;
  // A step that was not retried knows better why the job ends.
  const end = (endedBy: RetryEnd['endedBy']): RetryEnd => run.stepEndBehind(thrown) ?? { endedBy };

  if (rejectedBy !== undefined) return rejectedBy;
  if (origin === 'payload') return end('unrecoverable');
  const requestedMs = requestedDelayMs(thrown);
  if (requestedMs === undefined && isUnrecoverable(thrown)) return end('unrecoverable');
  if (requestedMs === undefined && !isCrash(thrown) && !isRetried(run, thrown, parts)) return end('retryOnError');
  const job = run.aborted?.reason === 'timeout' && run.hasAdvanced ? withRestoredAttempts(run.leased) : run.leased;
  const { backoffName, backoff, attempt, maxAttempts } = job;
  eventJob.maxAttempts = maxAttempts;
  // A backoff function is called for every failure, even the last.
  const retryInMs =
    requestedMs ??
    (backoffName ? parts.namedDelayMs(backoffName, backoffAttemptOf(job), thrown, eventJob) : undefined) ??
    (backoff && backoffMsOf(job, backoff));
  if (maxAttempts !== null && attempt >= maxAttempts) return end('maxAttempts');

  const throttled = (decision: RetryDecision): RetryDecision => parts.throttle.retry(eventJob, decision, startedAtMs);
  const isPlain = job.enqueuedMaxAttempts === undefined && job.runMeta === undefined;
  if (isPlain && !parts.retryLimits.mayLimit(job, attempt)) return throttled({ retryInMs });
  const retry = { retryInMs, isRequested: requestedMs !== undefined };
  return decideWithStore(run, job, retry, parts).then((decision) =>
    decision ? throttled(decision) : end('maxAttempts'),
  );
}

/** @param job With any attempts that the run has restored. @returns `undefined` if no attempts are left */
async function decideWithStore(
  run: RunningJob,
  job: EffectiveJob,
  asked: { readonly retryInMs: number | undefined; readonly isRequested: boolean },
  parts: RetryParts,
): Promise<RetryDecision | undefined> {
  const { attempt, enqueuedMaxAttempts = null } = job;
  const { restored, usedAttempts: usedBefore } = job.runMeta ?? {};
  await run.saveRunMeta({ attemptLimit: wantedLimitOf(job), restored, usedAttempts: usedBefore });
  let { retryInMs } = asked;
  // The note may have been lost. The store would then make the job dead, whatever the worker has decided.
  const mayBeLast = attempt >= Math.min(enqueuedMaxAttempts ?? Infinity, storedLimitOf(run.leased) ?? Infinity);
  const needsBackoff = retryInMs === undefined && backoffAttemptOf(job) !== attempt;
  const stored = mayBeLast || needsBackoff ? await readJob(job, parts) : undefined;
  if (stored !== undefined && stored.maxAttempts !== null && attempt >= stored.maxAttempts) {
    run.eventJob.maxAttempts = stored.maxAttempts;
    return undefined;
  }
  if (stored !== undefined && needsBackoff) retryInMs = backoffMsOf(job, stored.backoff);
  if (!parts.retryLimits.mayLimit(job, attempt)) return { retryInMs };

  const { startsRow = false, ...decision } = await parts.retryLimits.limitJobRetry(run, retryInMs, asked.isRequested);
  const usedAttempts = 'endedBy' in decision ? undefined : usedAttemptsOf(job, startsRow);
  if (usedAttempts === undefined) return decision;
  if (usedAttempts >= DEFAULT_MAX_ATTEMPTS) return undefined;
  await run.saveRunMeta({ usedAttempts });
  return decision;
}

/** The wait is limited, because the job keeps its slot meanwhile. */
async function readJob({ id, leaseMs }: EffectiveJob, { store, clock }: RetryParts): Promise<JobDetail | undefined> {
  let stored: JobDetail | undefined;
  const read = async (): Promise<void> => {
    stored = await store.job(id);
  };
  await endsWithin(clock, leaseMs / 6, read());
  return stored;
}

/** Like an `UnrecoverableError`, a function's verdict must not end a whole chunk for an error that one job caused. */
function isRetried({ chunk, eventJob }: RunningJob, thrown: unknown, { retryOnError }: RetryParts): boolean {
  if (typeof retryOnError === 'boolean') return retryOnError;
  return chunk?.isShared(thrown) === true || retryOnError(withProperties(thrown), eventJob);
}

/** Whether the thread or process of an isolated handler has exited. */
function isCrash(thrown: unknown): boolean {
  return readOr(false, () => thrown instanceof HoldfastError && thrown.code === 'HANDLER_ENDED');
}
