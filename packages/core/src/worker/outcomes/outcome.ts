import {
  CancelJob,
  type ErrorOrigin,
  type Hold,
  type JobAbortedError,
  type JobError,
  type JobId,
  JobTimeoutError,
  type Payload,
  RateLimited,
  Snooze,
} from '@holdfast/contract';
import { readOr } from '../../errors/error-cause.js';
import { isCausedByAbort } from '../../errors/handler-errors.js';
import { type RetryEnd, toJobError } from '../../errors/job-error.js';

interface Completion {
  readonly kind: 'completed';
  readonly result?: Payload;
  readonly resultLost?: true;
}

export interface Release {
  readonly kind: 'released';
  readonly delayMs?: number;
  readonly hold?: Hold;
}

interface Throw<Kind> {
  readonly kind: Kind;
  readonly thrown: unknown;
  /** Set if the error arose before the handler was called. */
  readonly origin?: ErrorOrigin | undefined;
}

export interface Failure extends Throw<'failed'> {
  /** Set if a limit has kept the handler from being called. */
  readonly rejectedBy?: RetryEnd;
}

/** How an attempt has ended, before the worker has decided on a retry. */
export type Ending = Completion | Release | Throw<'cancelled'> | Failure;

/** Without `retryInMs`, the store computes the job's backoff. */
export type RetryDecision = RetryEnd | { readonly retryInMs: number | undefined; readonly failingSinceMs?: number };

/** The job is dead if its `error` has `endedBy`. */
export interface DecidedFailure extends Throw<'failed'> {
  readonly error: JobError;
  readonly retryInMs?: number | undefined;
}

/** What the worker sends to the store. */
export type Outcome = Exclude<Ending, Failure> | DecidedFailure;

export function withDecision(failure: Failure, decision: RetryDecision): DecidedFailure {
  const { retryInMs, ...details } = { retryInMs: undefined, ...decision };
  return { kind: 'failed', thrown: failure.thrown, error: { ...errorOf(failure), ...details }, retryInMs };
}

export function errorOf({ thrown, origin }: Throw<string>): JobError {
  return { ...toJobError(thrown), ...(origin && { origin }) };
}

export function isDeath(outcome: Outcome): boolean {
  return outcome.kind === 'failed' && outcome.error.endedBy !== undefined;
}

/** Classifies what a handler threw. A handler that stops because its worker is closing has not failed. */
export function endingOfThrow(thrown: unknown, aborted: JobAbortedError | undefined, timeout: Timeout): Ending {
  if (aborted !== undefined && isCausedByAbort(thrown, aborted)) {
    if (aborted.reason === 'shutdown') return { kind: 'released' };
    if (aborted.reason === 'timeout') return timedOut(timeout);
  }
  return readOr({ kind: 'failed', thrown }, () => endingOfClass(thrown));
}

/** Whether what a handler threw is a failure, unlike a snooze, a cancellation, a lost lease or a shutdown. */
export function isFailure(thrown: unknown, aborted: JobAbortedError | undefined): boolean {
  if (aborted !== undefined && isCausedByAbort(thrown, aborted)) return aborted.reason === 'timeout';
  return readOr(true, () => endingOfClass(thrown).kind === 'failed');
}

export interface Timeout {
  readonly job: { readonly id: JobId };
  /** Infinity means no limit. */
  readonly timeoutMs: number;
}

export function timedOut({ job, timeoutMs }: Timeout): Failure {
  return { kind: 'failed', thrown: new JobTimeoutError(job.id, timeoutMs) };
}

function endingOfClass(thrown: unknown): Ending {
  if (thrown instanceof Snooze) return { kind: 'released', delayMs: thrown.delayMs };
  if (thrown instanceof RateLimited) return { kind: 'released', hold: holdOf(thrown) };
  return { kind: thrown instanceof CancelJob ? 'cancelled' : 'failed', thrown };
}

export function holdOf({ retryAfterMs: forMs, limiter }: RateLimited): Hold {
  return limiter === undefined ? { forMs } : { forMs, limiter };
}

/** Stands in for the result of an isolated handler that could not be transferred to the worker's thread. */
export class LostResult {
  readonly why: string;

  constructor(why: string) {
    this.why = why;
  }
}
