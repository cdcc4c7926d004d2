import { type JobId, type JobStore, StoreClosedError, type StoreEvent } from '@holdfast/contract';

type EndStore = Pick<JobStore, 'events'>;

const KINDS = ['completed', 'dead', 'cancelled', 'removed'] as const;

/**
 * Wakes callers that wait for jobs to end. They share one subscription to the store's events, which stays open while
 * anyone waits. A wake-up only means that the job should be read again.
 */
export class EndEvents {
  readonly #store: EndStore;
  readonly #waiting = new Map<JobId, Set<Waiter>>();
  #listening: AbortController | undefined;

  constructor(store: EndStore) {
    this.#store = store;
  }

  /**
   * Starts listening for the end of a job. The caller must call `stop` on the result.
   * @throws whatever the store's `events` throws
   */
  listen(id: JobId): Waiter {
    this.#listening ??= this.#begin();
    const waiter = new Waiter(() => this.#stop(id, waiter));
    this.#waiting.getOrInsertComputed(id, () => new Set()).add(waiter);
    return waiter;
  }

  #begin(): AbortController {
    const listening = new AbortController();
    const events = this.#store.events?.({ kinds: KINDS, signal: listening.signal });
    if (events !== undefined) void this.#wakeWith(events, listening);
    return listening;
  }

  async #wakeWith(events: AsyncIterable<StoreEvent>, listening: AbortController): Promise<void> {
    let end: unknown = new StoreClosedError();
    try {
      for await (const event of events) this.#wake(event);
    } catch (error) {
      end = error;
    }
    if (this.#listening !== listening) return;
    this.#listening = undefined;
    for (const waiter of this.#all()) waiter.fail(end);
  }

  #wake(event: StoreEvent): void {
    const waiters = event.kind === 'gap' ? this.#all() : 'id' in event ? this.#waiting.get(event.id) : undefined;
    for (const waiter of waiters ?? []) waiter.wake();
  }

  #all(): Waiter[] {
    return [...this.#waiting.values()].flatMap((waiters) => [...waiters]);
  }

  #stop(id: JobId, waiter: Waiter): void {
    const waiters = this.#waiting.get(id);
    waiters?.delete(waiter);
    if (waiters?.size === 0) this.#waiting.delete(id);
    if (this.#waiting.size > 0) return;
    this.#listening?.abort();
    this.#listening = undefined;
  }
}

/** One waiting caller. A wake-up that arrives before `next` is called is not lost. */
class Waiter {
  readonly stop: () => void;
  #woken = false;
  #failure: { readonly error: unknown } | undefined;
  #go: (() => void) | undefined;

  constructor(stop: () => void) {
    this.stop = stop;
  }

  wake(): void {
    this.#woken = true;
    this.#go?.();
  }

  fail(error: unknown): void {
    this.#failure = { error };
    this.#go?.();
  }

  /** Resolves at the next wake-up. Rejects if the subscription ends or the signal is aborted. */
  async next(signal: AbortSignal | undefined): Promise<void> {
    signal?.throwIfAborted();
    if (!this.#woken && this.#failure === undefined) await this.#wait(signal);
    signal?.throwIfAborted();
    if (this.#failure !== undefined) throw this.#failure.error;
    this.#woken = false;
  }

  #wait(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const go = () => {
        signal?.removeEventListener('abort', go);
        this.#go = undefined;
        resolve();
      };
      this.#go = go;
      signal?.addEventListener('abort', go);
    });
  }
}
