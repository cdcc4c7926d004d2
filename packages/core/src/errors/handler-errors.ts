import { types } from 'node:util';
import {
  CancelJob,
  type JobAbortedError,
  RateLimited,
  RetryAfter,
  Snooze,
  UnrecoverableError,
} from '@holdfast/contract';
import { CANCELLING_ERRORS } from '@holdfast/contract/internal';
import { causesOf, firstError, isError, readOr } from './error-cause.js';
import { withoutFrames } from './job-error.js';

const CAUSES_MAX = 3;
const UNRECOVERABLE_NAMES: readonly unknown[] = ['UnrecoverableError', 'BatchCancelledError'];

const unrecoverable = new WeakSet<object>();

/** Makes one error of another class count as an `UnrecoverableError`. */
export function asUnrecoverable(error: Error): Error {
  unrecoverable.add(error);
  return error;
}

/** Also matches by name, which covers BullMQ's class of that name. */
export function isUnrecoverable(thrown: unknown): boolean {
  const error = firstError(thrown);
  if (typeof error !== 'object' || error === null) return false;
  if (unrecoverable.has(error)) return true;
  return readOr(
    false,
    () => error instanceof UnrecoverableError || ('name' in error && UNRECOVERABLE_NAMES.includes(error.name)),
  );
}

/** Tests the returned value instead of the function, because wrappers hide the function's kind. */
export function isGenerator(returned: unknown): boolean {
  return typeof returned === 'object' && types.isGeneratorObject(returned);
}

export function generatorError(): UnrecoverableError {
  return withoutFrames(
    new UnrecoverableError(
      'The handler returned a generator, whose code never runs. Make it an ordinary async function that calls ' +
        'context.stream() instead of yield, and retry the job.',
    ),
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

/** Cancels a job of a flow that must not start. The name is stored, and distinguishes this from a handler's choice. */
export function cancelledBy(cause: keyof typeof CANCELLING_ERRORS, message: string): CancelJob {
  return Object.assign(new CancelJob(message), { name: CANCELLING_ERRORS[cause] });
}
