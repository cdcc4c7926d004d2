import { type Clock, StoreFailedError } from '@holdfast/contract';
import { listenForAbort } from './abort-listener.js';

const PAUSE_MS_MIN = 250;
const PAUSE_MS_MAX = 5000;
/** The pause is this multiple of the last read's duration, so that many watchers take little from the workers. */
const PAUSE_FACTOR = 20;

interface Waiter<Value> {
  readonly key: string;
  offer(value: Value | undefined): void;
  reject(error: unknown): void;
}

/** Reads the keys of all waiting callers together, at intervals. It does nothing while nobody waits. */
export class SharedPoll<Value> {
  readonly #clock: Clock;
  readonly #read: (keys: readonly string[]) => Promise<ReadonlyMap<string, Value>>;
  readonly #waiters = new Set<Waiter<Value>>();
  #pauseMs = PAUSE_MS_MIN;
  #timer: ReturnType<Clock['setTimer']> | undefined;
  #isReading = false;

  constructor(clock: Clock, read: (keys: readonly string[]) => Promise<ReadonlyMap<string, Value>>) {
    this.#clock = clock;
    this.#read = read;
  }

  /**
   * Resolves with the next value of the key that `isNew` accepts. It waits through outages of the store.
   * @throws the signal's reason, or any other error of a read
   */
  next(key: string, isNew: (value: Value | undefined) => boolean, signal?: AbortSignal): Promise<Value | undefined> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const leave = () => {
        stopListening();
        this.#waiters.delete(waiter);
        this.#schedule();
      };
      const waiter: Waiter<Value> = {
        key,
        offer(value) {
          if (!isNew(value)) return;
          leave();
          resolve(value);
        },
        reject(error) {
          leave();
          reject(error);
        },
      };
      const stopListening = listenForAbort(signal, () => waiter.reject(signal?.reason));
      this.#waiters.add(waiter);
      this.#schedule();
    });
  }

  #schedule(): void {
    if (this.#waiters.size > 0 && !this.#isReading) {
      this.#timer ??= this.#clock.setTimer(this.#pauseMs, () => void this.#poll());
    } else if (this.#timer !== undefined) {
      this.#clock.clearTimer(this.#timer);
      this.#timer = undefined;
    }
  }

  async #poll(): Promise<void> {
    this.#timer = undefined;
    this.#isReading = true;
    const waiters = [...this.#waiters];
    const startMs = this.#clock.monotonicMs();
    try {
      const values = await this.#read([...new Set(waiters.map(({ key }) => key))]);
      for (const waiter of waiters) waiter.offer(values.get(waiter.key));
    } catch (error) {
      if (!(error instanceof StoreFailedError)) for (const waiter of waiters) waiter.reject(error);
    }
    const tookMs = this.#clock.monotonicMs() - startMs;
    this.#pauseMs = Math.min(PAUSE_MS_MAX, Math.max(PAUSE_MS_MIN, PAUSE_FACTOR * tookMs));
    this.#isReading = false;
    this.#schedule();
  }
}
