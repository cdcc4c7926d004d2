import { HookWaits } from '../lifecycle/hook-waits.js';

/** The calls of `waitFor` on the queues of one store. Nest waits for a request that waits for a job, so they have to end before the store does. */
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

  /** The signal that `wait` gets is aborted with that of the caller, and with `SHUTTING_DOWN` at the end. */
  async during(signal: AbortSignal | undefined, wait: (signal: AbortSignal) => Promise<unknown>): Promise<unknown> {
    signal?.throwIfAborted();
    // Not AbortSignal.any: in Node 20 a signal that lives as long as the application keeps something of each that was made of it.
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

  /** Those that are open, and all that come later. */
  end(): void {
    this.#isOver = true;
    for (const wait of this.#open) wait.abort(SHUTTING_DOWN);
  }
}

export const SHUTTING_DOWN = Symbol('the application waits for no job any more');
