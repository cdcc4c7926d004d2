import {
  CancelJob,
  type FailItem,
  type Hold,
  type JobAbortedError,
  type JobId,
  JobTimeoutError,
  type Payload,
  RateLimited,
  Snooze,
} from '@holdfast/contract';
import { readOr } from '../../errors/error-cause.js';
import { isCausedByAbort, isUnrecoverable, requestedDelayMs } from '../../errors/handler-errors.js';
import type { RetryNote } from '../../errors/retry-notes.js';

/** The outcome of an attempt, before it is sent to the store. */
export type Outcome =
  | { readonly kind: 'completed'; readonly result?: Payload; readonly resultLost?: true }
  | Failure
  | { readonly kind: 'cancelled'; readonly thrown: unknown }
  | { readonly kind: 'released'; readonly delayMs?: number; readonly hold?: Hold };

export interface Failure {
  readonly kind: 'failed';
  readonly thrown: unknown;
  readonly next: Exclude<FailItem['then'], 'cancel'>;
  /** Stored with the error. */
  readonly note?: RetryNote;
}

/** Maps what a handler threw to an outcome. A handler that stops because its worker is closing has not failed. */
export function outcomeOfThrow(thrown: unknown, aborted: JobAbortedError | undefined, timeout: Timeout): Outcome {
  if (aborted !== undefined && isCausedByAbort(thrown, aborted)) {
    if (aborted.reason === 'shutdown') return { kind: 'released' };
    if (aborted.reason === 'timeout') return timedOut(timeout);
  }
  return readOr({ kind: 'failed', thrown, next: 'backoff' }, () => outcomeOfClass(thrown));
}

/** Whether what a handler threw is a failure, unlike a snooze, a cancellation, a lost lease or a shutdown. */
export function isFailure(thrown: unknown, aborted: JobAbortedError | undefined): boolean {
  if (aborted !== undefined && isCausedByAbort(thrown, aborted)) return aborted.reason === 'timeout';
  return readOr(true, () => outcomeOfClass(thrown).kind === 'failed');
}

export interface Timeout {
  readonly job: { readonly id: JobId };
  /** Infinity means no limit. */
  readonly timeoutMs: number;
}

export function timedOut({ job, timeoutMs }: Timeout): Outcome {
  return { kind: 'failed', thrown: new JobTimeoutError(job.id, timeoutMs), next: 'backoff' };
}

function outcomeOfClass(thrown: unknown): Outcome {
  if (thrown instanceof Snooze) return { kind: 'released', delayMs: thrown.delayMs };
  if (thrown instanceof RateLimited) return { kind: 'released', hold: holdOf(thrown) };
  if (thrown instanceof CancelJob) return { kind: 'cancelled', thrown };
  const retryInMs = requestedDelayMs(thrown);
  if (retryInMs !== undefined) return { kind: 'failed', thrown, next: { retryInMs } };
  return { kind: 'failed', thrown, next: isUnrecoverable(thrown) ? 'dead' : 'backoff' };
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
