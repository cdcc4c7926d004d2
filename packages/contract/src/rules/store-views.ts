import type { FlowId } from '../flow.js';
import type { JobId } from '../job.js';

/** Registered, so that two copies of this package recognize each other's views. */
const UNDERLYING = Symbol.for('holdfast.underlyingStore');

/** The same store with some of its methods replaced. Optional methods that the store lacks stay absent. */
export function storeView<Store extends object>(store: Store, overrides: Partial<Store>): Store {
  return new Proxy(store, {
    get(_, name) {
      if (name === UNDERLYING) return underlyingStore(store);
      const member: unknown = Reflect.get(store, name);
      if (typeof member !== 'function') return member;
      return Object.hasOwn(overrides, name) ? Reflect.get(overrides, name) : member.bind(store);
    },
  });
}

/** Compare stores only by this, because a view is a different object from its store. */
export function underlyingStore(store: object): object {
  return Reflect.get(store, UNDERLYING) ?? store;
}

/** Lets `underlyingStore` see through any proxy that other code puts around this store. */
export function markUnderlyingStore(view: object): void {
  const store = underlyingStore(view);
  Reflect.defineProperty(store, UNDERLYING, { value: store, configurable: true });
}

/** Returns an accessor for state that this process keeps once for each store, and that its views share. */
export function perStore<State extends object>(create: (store: object) => State): (store: object) => State {
  const states = new WeakMap<object, State>();
  return (view) => {
    const store = underlyingStore(view);
    const state = states.get(store) ?? create(store);
    states.set(store, state);
    return state;
  };
}

/** Each function passes on calls that the application has made, but that have not reached the store yet. */
export const heldCallsOf = perStore(() => new Set<() => void>());

/** The chunks that wait for more jobs. A test with a virtual clock starts them without moving it. */
export const waitingChunksOf = perStore(() => new Set<{ readonly tokens: readonly string[]; start(): void }>());

/** What a wait is for. */
export type Awaited = { readonly jobId: JobId } | { readonly flowId: FlowId };

interface TestControl {
  /** Whether a test decides when the store's workers run. Their clock then stands still while it waits for them. */
  holdsWorkers: boolean;
  /** Set by the workers. Looks for handlers that are deadlocked in their waits, which otherwise takes a timer. */
  checkWaits?: () => void;
  /** Set by the test, to receive every wait for a job or a flow. @returns a function to call when it has ended */
  beginWait?: (awaited: Awaited) => () => void;
}

export const testControlOf = perStore((): TestControl => ({ holdsWorkers: false }));

/** Call this first in `close`, which promises to finish every call that was made before it. */
export function releaseHeldCalls(store: object): void {
  for (const release of heldCallsOf(store)) release();
}
