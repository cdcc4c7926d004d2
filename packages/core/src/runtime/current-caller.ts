/** Records which handler call the running code belongs to, so that a call such as `waitFor` can report to it. */

import { AsyncLocalStorage } from 'node:async_hooks';
import { type Awaited, testControlOf } from '@holdfast/contract/internal';

export interface Caller {
  /** @returns a function to call when the wait has ended */
  beginWait(store: object, awaited: Awaited): (() => void) | undefined;
}

const storage = new AsyncLocalStorage<Caller>();

/** Call it only in an async resource that was created for `work`. */
export function runAsCaller<Result>(caller: Caller, work: () => Result): Result {
  // Leaving the resource restores the context, which `storage.run` would copy a second time to do.
  storage.enterWith(caller);
  return work();
}

/**
 * Reports a wait to the calling handler's worker, and to a test that holds the workers.
 * @returns a function to call when the wait has ended, or `undefined` if there is neither
 */
export function beginWait(store: object, awaited: Awaited): (() => void) | undefined {
  const endInWorker = storage.getStore()?.beginWait(store, awaited);
  const endInTest = testControlOf(store).beginWait?.(awaited);
  if (endInTest === undefined) return endInWorker;
  return () => {
    endInWorker?.();
    endInTest();
  };
}

/** Calls `beginWait` for the time until `wait` has settled. */
export function reportedWait<Value>(store: object, awaited: Awaited, wait: Promise<Value>): Promise<Value> {
  const endWait = beginWait(store, awaited);
  return endWait === undefined ? wait : wait.finally(endWait);
}
