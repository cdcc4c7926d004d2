/** Records which handler call the running code belongs to, so that a call such as `waitFor` can report to it. */

import { AsyncLocalStorage, executionAsyncResource } from 'node:async_hooks';
import type { FlowId, JobId } from '@holdfast/contract';

export type Awaited = { readonly jobId: JobId } | { readonly flowId: FlowId };

export interface Caller {
  /** @returns a function to call when the wait has ended */
  beginWait(store: object, awaited: Awaited): (() => void) | undefined;
}

const CALLER = Symbol('holdfast.caller');
type Resource = { [CALLER]?: Caller };

export const CONTEXTS_NEED_HOOKS: boolean = Number.parseInt(process.versions.node, 10) < 24;

/** A storage that needs hooks slows down every promise of the process, so `inheritCaller` takes its place there. */
const storage = CONTEXTS_NEED_HOOKS ? undefined : new AsyncLocalStorage<Caller>();

/** An `init` hook that passes the caller on to each promise, timer and other async resource that it creates. */
export function inheritCaller(_id: number, _type: string, _triggerId: number, resource: Resource): void {
  const caller = (executionAsyncResource() as Resource)[CALLER];
  if (caller !== undefined) resource[CALLER] = caller;
}

/** Call it only in an async resource that was created for `work`. */
export function runAsCaller<Result>(caller: Caller, work: () => Result): Result {
  // Leaving the resource restores the context, which `storage.run` would copy a second time to do.
  if (storage !== undefined) storage.enterWith(caller);
  else (executionAsyncResource() as Resource)[CALLER] = caller;
  return work();
}

/** Reports a wait to the calling handler's worker. Returns `undefined` if no running handler is the caller. */
export function beginWait(store: object, awaited: Awaited): (() => void) | undefined {
  const caller = storage?.getStore() ?? (executionAsyncResource() as Resource)[CALLER];
  return caller?.beginWait(store, awaited);
}
