import assert from 'node:assert/strict';
import type { JobStore } from '@holdfast/contract';

type Methods = Required<Omit<JobStore, 'capabilities'>>;

/** A store call that has returned. */
export type Call = {
  [Name in keyof Methods]: {
    readonly method: Name;
    readonly args: Parameters<Methods[Name]>;
    readonly result: Awaited<ReturnType<Methods[Name]>>;
  };
}[keyof Methods];

/** A store call that a process has made, but that has not reached the store. */
export interface PendingCall {
  readonly method: keyof Methods;
  readonly args: readonly unknown[];
  respond(result: unknown): void;
}

const READS: readonly (keyof Methods)[] = ['entries', 'jobStates', 'job', 'browse', 'queues', 'retentionInForce'];

export function isRead({ method }: PendingCall): boolean {
  return READS.includes(method);
}

/** Whether the model can follow the call without knowing its order among other calls of which this is true. */
export function mayOverlap(call: PendingCall): boolean {
  if (call.method === 'commit') return !('cancel' in (call.args[0] as object));
  return isRead(call) || ['ack', 'fail', 'release'].includes(call.method);
}

/** A commit within an application's transaction takes effect at once, as if that transaction ended with it. */
export async function execute(store: JobStore, { method, args }: PendingCall): Promise<Call> {
  return {
    method,
    args,
    result: await Reflect.apply(store[method]!, store, method === 'commit' ? [args[0]] : args),
  } as Call;
}

/**
 * Returns a store that passes its calls to `onCall` instead of executing them, and collects its entry listeners. It
 * never notifies a process in real time, and lacks the log's `compact`.
 */
export function deferredStore(
  store: JobStore,
  onCall: (call: PendingCall) => void,
  listeners: Set<() => void>,
): JobStore {
  const overrides = {
    events: () => assert.fail('A simulated process cannot subscribe to events.'),
    waitForEnd: async () => assert.fail('A simulated process cannot wait for the end of a job.'),
    onLeasesCancelled: () => () => {},
    compact: undefined,
    health: () => store.health(),
    onEntriesChanged(_namespace: string, listener: () => void) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
  return new Proxy(Object.create(store), {
    get(_, method: keyof Methods | symbol) {
      // A view reveals its store through a symbol, which would make all processes share what `perStore` keeps.
      if (typeof method === 'symbol') return undefined;
      if (method in overrides) return Reflect.get(overrides, method);
      if (typeof store[method] !== 'function') return store[method];
      return (...args: unknown[]) => new Promise((respond) => onCall({ method, args, respond }));
    },
  });
}
