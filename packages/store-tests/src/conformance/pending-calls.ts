import { setImmediate as nextTurn } from 'node:timers/promises';

/** Tracks the asynchronous method calls of some objects. */
export class PendingCalls {
  readonly #calls = new Set<Promise<unknown>>();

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
    this.#calls.add(result);
    return result.finally(() => this.#calls.delete(result));
  }
}
