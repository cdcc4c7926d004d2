import { setImmediate as nextTurn } from 'node:timers/promises';

/** Tracks the asynchronous method calls of some objects. */
export class PendingCalls {
  readonly #calls = new Set<Promise<unknown>>();
  #earlierIdleMs = 0;
  #idleSinceMs = 0;

  /** The total time during which no call was pending. */
  get idleMs(): number {
    return this.#earlierIdleMs + (this.#calls.size === 0 ? performance.now() - this.#idleSinceMs : 0);
  }

  watch<Target extends object>(target: Target): Target {
    return new Proxy(target, {
      get: (_, name) => {
        const member: unknown = Reflect.get(target, name);
        return typeof member === 'function' ? (...args: unknown[]) => this.#track(member.apply(target, args)) : member;
      },
    });
  }

  /** Waits for the pending calls, and for those that follow from their results. */
  async idle(): Promise<void> {
    do {
      await Promise.allSettled(this.#calls);
      await nextTurn();
    } while (this.#calls.size > 0);
  }

  #track(result: unknown): unknown {
    if (!(result instanceof Promise)) return result;
    this.#earlierIdleMs = this.idleMs;
    this.#calls.add(result);
    return result.finally(() => {
      if (this.#calls.delete(result)) this.#idleSinceMs = performance.now();
    });
  }
}
