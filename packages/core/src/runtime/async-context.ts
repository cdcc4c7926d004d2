import { AsyncLocalStorage, AsyncResource, createHook } from 'node:async_hooks';
import { type Caller, CONTEXTS_NEED_HOOKS, inheritCaller, runAsCaller } from './current-caller.js';

/** An `AsyncResource`, declared here so that users do not need Node's types. */
interface Context {
  runInAsyncScope<Result>(work: () => Result): Result;
}

/** Node cannot create an empty context, so this one is captured on import, before any request or job exists. */
const ROOT = new AsyncResource('HoldfastRoot');
let tracksPromises = false;

/**
 * Calls `work` with the `AsyncLocalStorage` values of `parent` instead of the caller's. Values that it enters reach
 * neither of them.
 */
export function runInFreshContext<Result>(work: () => Result, parent: Context = ROOT): Result {
  if (!tracksPromises) trackPromises();
  // Before Node 24, `enterWith` modifies the current resource, so each call needs its own.
  return parent.runInAsyncScope(() => new AsyncResource('HoldfastCall')).runInAsyncScope(work);
}

/** The `ContextRunner` that gives each call a fresh context. */
export function runUserCode<Result>(work: () => Result, caller?: Caller): Result {
  return runInFreshContext(caller === undefined ? work : () => runAsCaller(caller, work));
}

/**
 * Before Node 24, all promises share one context until some `AsyncLocalStorage` is used. If a handler were the first to
 * use one, its value would reach the other running handlers. Any hook separates them too, and ours costs less for each
 * promise than a storage does. Node 24 needs hooks only with `--no-async-context-frame`, and its storage knows that.
 */
function trackPromises(): void {
  tracksPromises = true;
  if (CONTEXTS_NEED_HOOKS) createHook({ init: inheritCaller }).enable();
  else new AsyncLocalStorage().run(true, () => {});
}
