import { realTime } from '@holdfast/contract/internal';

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
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise((resolve) => {
      timer = realTime.setTimeout(resolve, waitMsMax);
    });
    await Promise.race([Promise.allSettled(this.#running), timeout]);
    realTime.clearTimeout(timer);
    // A hook that hangs delays the shutdown only once.
    this.#running.clear();
  }
}
