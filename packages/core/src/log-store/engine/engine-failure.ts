import { HoldfastError, StoreFailedError } from '@holdfast/contract';
import { InvariantError } from '../../runtime/invariant.js';
import type { Done } from './engine-calls.js';

/** Returns the error that stops the engine, and the error for pending calls that may have been applied. */
export function failureOf(cause: unknown): { readonly failure: HoldfastError; readonly unknown: StoreFailedError } {
  const detail = cause instanceof Error ? cause.message : String(cause);
  const what = cause instanceof StoreFailedError ? cause.detail : `The store failed: ${detail}.`;
  const unknown = new StoreFailedError('unknown', what, { cause });
  if (cause instanceof HoldfastError) return { failure: cause, unknown };
  return { failure: new StoreFailedError('unknown', `The log failed: ${detail}.`, { cause }), unknown };
}

/** The error for a call that the engine did not apply because it had failed. */
export function notApplied(failure: HoldfastError): StoreFailedError {
  return new StoreFailedError('rejected', 'The store has failed and no longer accepts calls.', { cause: failure });
}

/** A failed read has changed nothing, so the outcome is `rejected`. */
export function readRejection(error: unknown, what: string): HoldfastError {
  if (error instanceof InvariantError) throw error;
  if (error instanceof HoldfastError) return error;
  const detail = error instanceof Error ? error.message : String(error);
  return new StoreFailedError('rejected', `Cannot read ${what}: ${detail}.`, { cause: error });
}

/**
 * Runs a call that may throw before it is registered as pending. If it throws, `cutOff` completes it and the error is
 * rethrown. Only the first completion reaches `done`, because the call may have been registered already.
 */
export function callOnce<Result>(
  done: Done<Result>,
  call: (reply: Done<Result>) => void,
  cutOff: (reply: Done<Result>, unknown: StoreFailedError) => void,
): void {
  let isCompleted = false;
  const reply: Done<Result> = (error, result) => {
    if (isCompleted) return;
    isCompleted = true;
    done(error, result);
  };
  try {
    call(reply);
  } catch (cause) {
    cutOff(reply, failureOf(cause).unknown);
    throw cause;
  }
}
