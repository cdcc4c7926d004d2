import { setTimeout as pause } from 'node:timers/promises';

/** Tracks asynchronous event hooks, so that shutdown can wait for the hooks of the last jobs. */
export class RunningHooks {
  readonly #running = new Set<Promise<unknown>>();

  /** Tracks a hook's return value and returns it unchanged. The caller reports a rejection. */
  watch(returned: unknown): unknown {
    if (!(returned instanceof Promise)) return returned;
    const forget = () => this.#running.delete(returned);
    this.#running.add(returned);
    returned.then(forget, forget);
    return returned;
  }

  /** Resolves when the hooks that are running now have settled, or after `waitMsMax`. Leaves no timer behind. */
  async ended(waitMsMax: number): Promise<void> {
    const waiting = new AbortController();
    await Promise.race([Promise.allSettled(this.#running), pause(waitMsMax, undefined, { signal: waiting.signal })]);
    waiting.abort();
    // A hook that hangs delays the shutdown only once.
    this.#running.clear();
  }
}
