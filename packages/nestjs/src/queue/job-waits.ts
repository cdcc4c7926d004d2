import { HookWaits } from '../lifecycle/hook-waits.js';

/**
 * Tracks the pending `waitFor` calls on one store. Nest waits for open HTTP requests at shutdown, so a request that is
 * waiting for a job must be rejected before the store can close.
 */
export class JobWaits {
  /** Present during the boot and while shutdown hooks run. */
  ofHooks: HookWaits | undefined = new HookWaits();
  readonly #open = new Set<AbortController>();
  #isOver = false;

  /** `ofHooks`, if the current caller is a lifecycle hook. */
  get ofCallingHook(): HookWaits | undefined {
    return this.ofHooks?.isCalledByHook ? this.ofHooks : undefined;
  }

  endHooks(): void {
    this.ofHooks?.end();
    this.ofHooks = undefined;
  }

  /** Calls `wait` with a signal that aborts when the caller's signal does, or with `SHUTTING_DOWN` at shutdown. */
  async during(signal: AbortSignal | undefined, wait: (signal: AbortSignal) => Promise<unknown>): Promise<unknown> {
    signal?.throwIfAborted();
    // Avoids AbortSignal.any, which in Node 20 leaks memory on a long-lived source signal.
    const own = new AbortController();
    const abort = () => own.abort(signal?.reason);
    if (this.#isOver) own.abort(SHUTTING_DOWN);
    signal?.addEventListener('abort', abort);
    this.#open.add(own);
    try {
      return await wait(own.signal);
    } finally {
      this.#open.delete(own);
      signal?.removeEventListener('abort', abort);
    }
  }

  /** Aborts all pending and future waits. */
  end(): void {
    this.#isOver = true;
    for (const wait of this.#open) wait.abort(SHUTTING_DOWN);
  }
}

export const SHUTTING_DOWN = Symbol('shutting down');
