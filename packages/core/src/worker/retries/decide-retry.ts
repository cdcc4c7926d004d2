import { HoldfastError } from '@holdfast/contract';
import { readOr } from '../../errors/error-cause.js';
import { isUnrecoverable, requestedDelayMs } from '../../errors/handler-errors.js';
import type { RetryEnd } from '../../errors/job-error.js';
import type { StepParts } from '../../steps/recording/step-parts.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { Failure, RetryDecision } from '../outcomes/outcome.js';
import type { RerunThrottle } from './rerun-throttle.js';
import type { RetryLimits } from './retry-limits.js';

export interface RetryParts extends Pick<StepParts, 'namedDelayMs'> {
  readonly retryOnError: boolean;
  readonly retryLimits: RetryLimits;
  readonly throttle: RerunThrottle;
}

/**
 * Decides whether a job whose attempt has failed is retried, and when. The first rule that applies wins. Returns a
 * promise only for a job with a time limit, which takes a read of the store.
 */
export function decideRetry(
  run: RunningJob,
  { thrown, origin, rejectedBy }: Failure,
  parts: RetryParts,
): RetryDecision | Promise<RetryDecision> {
  const { leased, eventJob: job, startedAtMs } = run;
  // A step that was not retried knows better why the job ends.
  const end = (endedBy: RetryEnd['endedBy']): RetryEnd => run.stepEndBehind(thrown) ?? { endedBy };

  if (rejectedBy !== undefined) return rejectedBy;
  if (origin === 'payload') return end('unrecoverable');
  const requestedMs = requestedDelayMs(thrown);
  if (requestedMs === undefined && isUnrecoverable(thrown)) return end('unrecoverable');
  if (requestedMs === undefined && !parts.retryOnError && !isCrash(thrown)) return end('retryOnError');
  // A backoff function is called for every failure, even the last.
  const { backoffName, attempt, maxAttempts } = job;
  const retryInMs = requestedMs ?? (backoffName ? parts.namedDelayMs(backoffName, attempt, thrown, job) : undefined);
  if (maxAttempts !== null && attempt >= maxAttempts) return end('maxAttempts');

  const throttled = (decision: RetryDecision): RetryDecision => parts.throttle.retry(job, decision, startedAtMs);
  if (!parts.retryLimits.mayLimit(leased, attempt)) return throttled({ retryInMs });
  return parts.retryLimits.limitJobRetry(run, retryInMs, requestedMs !== undefined).then(throttled);
}

/** Whether the thread or process of an isolated handler has exited. */
function isCrash(thrown: unknown): boolean {
  return readOr(false, () => thrown instanceof HoldfastError && thrown.code === 'HANDLER_ENDED');
}
