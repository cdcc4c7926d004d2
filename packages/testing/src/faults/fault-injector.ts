import type { Clock, JobStore } from '@holdfast/contract';
import { optionsFor, readOptions } from '@holdfast/contract/internal';

/** Matches every function type. */
type AnyFunction = (...args: never[]) => unknown;
/** A store method as the injector calls it, with the arguments that it recorded. */
type UntypedMethod = (...args: unknown[]) => unknown;

/** The name of a method of the store. */
export type StoreMethod<Store> = {
  [Name in keyof Store & string]: NonNullable<Store[Name]> extends AnyFunction ? Name : never;
}[keyof Store & string];

/** The name of a method that returns a promise. That excludes `health`, `events` and `onLeasesCancelled`. */
type AsyncStoreMethod<Store> = {
  [Name in StoreMethod<Store>]: ResultOf<Store, Name> extends Promise<unknown> ? Name : never;
}[StoreMethod<Store>];

type MethodOf<Store, Name extends keyof Store> = Extract<Store[Name], AnyFunction>;
type ArgumentsOf<Store, Name extends keyof Store> = Parameters<MethodOf<Store, Name>>;
type ResultOf<Store, Name extends keyof Store> = ReturnType<MethodOf<Store, Name>>;
type AsyncMethods<Store> = AsyncStoreMethod<Store> | readonly AsyncStoreMethod<Store>[];

export interface StoreCall {
  readonly method: string;
  readonly args: readonly unknown[];
}

export interface FaultOptions {
  /**
   * The number of calls that get the fault, starting with the next one.
   * @defaultValue Every call
   * @range Any whole number
   */
  readonly times?: number;
  /**
   * When the fault occurs:
   * - `'before'`: the call has not reached the store yet.
   * - `'after'`: the store has applied the call, and only its response is affected, as when a connection drops after a
   *   commit.
   * @defaultValue `'before'`
   */
  readonly when?: 'before' | 'after';
}

export interface Fault {
  /** Stops affecting new calls. Calls that are already delayed or held stay that way. */
  remove(): void;
}

export interface HeldCall extends StoreCall {
  /** Lets this call continue. */
  release(): void;
}

export interface Hold extends Fault {
  /** The calls that are being held, oldest first. */
  readonly held: readonly HeldCall[];
  /** Removes the fault and lets all held calls continue, oldest first. */
  release(): void;
}

interface Interceptor {
  readonly methods: readonly string[];
  readonly run: (proceed: UntypedMethod, call: StoreCall) => unknown;
  remaining: number;
}

/**
 * Wraps any job store to record its calls and make them fail, wait or return something else. Give `store` to the code
 * under test. A call without a fault goes straight to the wrapped store. Faults on the same method run in the order in
 * which they were added.
 *
 * @example
 * const faults = new FaultInjector(memoryStore({ clock, random }));
 * const queue = new Queue('mail', { store: faults.store });
 * faults.fail('enqueue', new StoreFailedError('unknown', 'Connection lost.'), { when: 'after', times: 1 });
 */
export class FaultInjector<Store extends JobStore = JobStore> {
  /** The store with the faults applied. It has exactly the methods of the wrapped store. */
  readonly store: Store;
  /** The wrapped store. Use it to set up and inspect state: its calls are neither recorded nor affected. */
  readonly inner: Store;
  /** Every call made through `store`, in order, including those that failed or are still pending. */
  readonly calls: StoreCall[] = [];
  readonly #interceptors = new Set<Interceptor>();

  constructor(inner: Store) {
    this.inner = inner;
    // The target is an empty object because a proxy may not replace the properties of a frozen one.
    this.store = new Proxy(Object.create(inner), { get: (_, key) => this.#property(key) });
  }

  /** Returns the arguments of each recorded call to one method. */
  callsTo<Name extends StoreMethod<Store>>(method: Name): ArgumentsOf<Store, Name>[] {
    return this.calls.filter((call) => call.method === method).map(({ args }) => args as ArgumentsOf<Store, Name>);
  }

  /** Makes calls reject with `error`. */
  fail(methods: AsyncMethods<Store>, error: unknown, options?: FaultOptions): Fault {
    return this.#interrupt(methods, () => Promise.reject(error), options);
  }

  /** Makes calls take `ms` milliseconds longer on `clock`. */
  delay(methods: AsyncMethods<Store>, ms: number, clock: Clock, options?: FaultOptions): Fault {
    return this.#interrupt(methods, () => new Promise((resolve) => clock.setTimer(ms, resolve)), options);
  }

  /** Makes calls wait until they are released. A call that is never released simulates a store that hangs. */
  hold(methods: AsyncMethods<Store>, options?: FaultOptions): Hold {
    const held = new Set<HeldCall>();
    const wait = (call: StoreCall) =>
      new Promise<void>((resolve) => {
        const entry: HeldCall = {
          ...call,
          release() {
            held.delete(entry);
            resolve();
          },
        };
        held.add(entry);
      });
    const { remove } = this.#interrupt(methods, wait, options);
    return {
      remove,
      get held() {
        return [...held];
      },
      release() {
        remove();
        for (const call of held) call.release();
      },
    };
  }

  /**
   * Runs `replacement` instead of the method. It may call `proceed` with the same or other arguments and change the
   * result, or return its own result without reaching the store.
   *
   * @example
   * faults.override('claim', (proceed, request) => proceed({ ...request, limit: 1 }));
   */
  override<Name extends StoreMethod<Store>>(
    method: Name,
    replacement: (proceed: MethodOf<Store, Name>, ...args: ArgumentsOf<Store, Name>) => ResultOf<Store, Name>,
    options?: Pick<FaultOptions, 'times'>,
  ): Fault {
    return this.#add([method], (proceed, { args }) => (replacement as UntypedMethod)(proceed, ...args), options);
  }

  /** Removes all faults. Recorded calls are kept, and held calls stay held. */
  clear(): void {
    this.#interceptors.clear();
  }

  #interrupt(methods: AsyncMethods<Store>, step: (call: StoreCall) => Promise<void>, options?: FaultOptions): Fault {
    const run: Interceptor['run'] = async (proceed, call) => {
      if (options?.when !== 'after') return step(call).then(() => proceed(...call.args));
      const result = await proceed(...call.args);
      await step(call);
      return result;
    };
    return this.#add(typeof methods === 'string' ? [methods] : methods, run, options);
  }

  #add(methods: readonly string[], run: Interceptor['run'], options: FaultOptions = {}): Fault {
    const { times = Infinity } = readOptions(optionsFor('FaultInjector'), options, { times: 'number', when: 'other' });
    const interceptor = { methods, run, remaining: times };
    this.#interceptors.add(interceptor);
    return { remove: () => void this.#interceptors.delete(interceptor) };
  }

  #property(key: string | symbol): unknown {
    const value: unknown = Reflect.get(this.inner, key);
    if (typeof value !== 'function' || typeof key === 'symbol' || key in Object.prototype) return value;
    return (...args: unknown[]) => {
      this.calls.push({ method: key, args });
      const interceptors = [...this.#interceptors].filter(({ methods }) => methods.includes(key));
      return invoke(interceptors, value.bind(this.inner), { method: key, args });
    };
  }
}

/** Runs a call through the interceptors. Only those that the call reaches count it against their `times`. */
function invoke([first, ...rest]: readonly Interceptor[], original: UntypedMethod, call: StoreCall): unknown {
  if (first === undefined) return original(...call.args);
  if (first.remaining <= 0) return invoke(rest, original, call);
  first.remaining--;
  return first.run((...args) => invoke(rest, original, { method: call.method, args }), call);
}
