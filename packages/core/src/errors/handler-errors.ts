import {
  CancelJob,
  type JobAbortedError,
  RateLimited,
  RetryAfter,
  Snooze,
  UnrecoverableError,
} from '@holdfast/contract';
import { causesOf, firstError, isError, readOr } from './error-cause.js';

const CAUSES_MAX = 3;

/** Also matches by name, which covers BullMQ's class of that name and a second copy of this package. */
export function isUnrecoverable(thrown: unknown): boolean {
  const error = firstError(thrown);
  if (typeof error !== 'object' || error === null) return false;
  return readOr(
    false,
    () => error instanceof UnrecoverableError || ('name' in error && error.name === 'UnrecoverableError'),
  );
}

/** The delay that a handler has asked for with `RetryAfter`, if it has. Never throws. */
export function requestedDelayMs(thrown: unknown): number | undefined {
  const error = firstError(thrown);
  return readOr(undefined, () => (error instanceof RetryAfter ? error.delayMs : undefined));
}

/**
 * `fetch` rejects with the signal's reason. Timers and streams reject with an AbortError, and Axios with its own error
 * code.
 */
function isAbortError(thrown: unknown, aborted: JobAbortedError): boolean {
  if (thrown === aborted) return true;
  return isError(thrown) && (thrown.name === 'AbortError' || ('code' in thrown && thrown.code === 'ERR_CANCELED'));
}

/**
 * Whether a handler threw because its signal was aborted. At shutdown, that is assumed of every error, because handlers
 * and libraries report an abort in their own words, and a deployment must not cost an attempt.
 */
export function isCausedByAbort(thrown: unknown, aborted: JobAbortedError | undefined): boolean {
  if (aborted === undefined) return false;
  return readOr(false, () => {
    // An explicit request not to run the job again wins, even if the abort caused it.
    if (isUnrecoverable(thrown) || thrown instanceof CancelJob) return false;
    if (aborted.reason === 'shutdown') return !(thrown instanceof Snooze || thrown instanceof RateLimited);
    return [thrown, ...causesOf(thrown, CAUSES_MAX)].some((error) => isAbortError(error, aborted));
  });
}
