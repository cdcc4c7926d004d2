import { type Clock, type SettleResult, StoreFailedError, WorkerClosedError } from '@holdfast/contract';
import { invariant } from '../../invariant.js';
import { LIMITS } from '../../limits.js';
import { pause, retryPauseMs } from '../delays.js';

export interface SettleBatchOptions<Item> {
  readonly settle: (items: readonly Item[]) => Promise<SettleResult[]>;
  /** Bytes of an item that count against what one call may carry, or more. Default: none. */
  readonly bytesOf?: (item: Item) => number;
  readonly clock: Clock;
  readonly workerName: string;
  /** How many calls may be under way at a time. */
  readonly callsMax: number;
  /** Aborting gives up retries. */
  readonly stopped: AbortSignal;
  readonly onRetry: (error: unknown) => void;
}

/** Told once what came of an item; must not throw. Not a promise, which each job would pay for. */
export interface SettleListener {
  answered(answer: SettleResult): void;
  /** What the store threw, but for a failed store: that is waited out until the worker stops (WorkerClosedError). */
  refused(error: unknown): void;
}

/**
 * Ends attempts in batches: as many calls are under way as there may be, and the next takes all that came meanwhile, so a lone item
 * goes at once and a crowd shares calls. A call that the store failed is repeated until the store answers: settling
 * twice under one token is harmless, and if the lease was lost with the store the answer is `stale`.
 */
export class SettleBatch<Item> {
  readonly #options: SettleBatchOptions<Item>;
  /** Those that wait for a call, and at the same places who is told of them. */
  readonly #items: Item[] = [];
  readonly #listeners: SettleListener[] = [];
  #senders = 0;

  constructor(options: SettleBatchOptions<Item>) {
    this.#options = options;
  }

  settle(item: Item, listener: SettleListener): void {
    this.#items.push(item);
    this.#listeners.push(listener);
    if (this.#senders === this.#options.callsMax) return;
    this.#senders++;
    queueMicrotask(() => void this.#sendAll());
  }

  async #sendAll(): Promise<void> {
    while (this.#items.length > 0) {
      const count = this.#countOfCall();
      await this.#send(this.#items.splice(0, count), this.#listeners.splice(0, count));
    }
    this.#senders--;
  }

  /** How many of those that wait one call may carry: a store refuses all of one that is too large. */
  #countOfCall(): number {
    const { bytesOf } = this.#options;
    const countMax = Math.min(this.#items.length, LIMITS.settleItemsMax);
    if (bytesOf === undefined) return countMax;
    let bytes = 0;
    for (let count = 0; count < countMax; count++) {
      bytes += bytesOf(this.#items[count]!);
      if (count > 0 && bytes > LIMITS.settleBytesMax) return count;
    }
    return countMax;
  }

  async #send(items: readonly Item[], listeners: readonly SettleListener[]): Promise<void> {
    let answers: readonly SettleResult[];
    try {
      answers = await this.#untilAnswered(items);
      invariant(answers.length === items.length, 'a store answers each item of a batch');
    } catch (error) {
      for (const listener of listeners) listener.refused(error);
      return;
    }
    for (let index = 0; index < listeners.length; index++) listeners[index]!.answered(answers[index]!);
  }

  async #untilAnswered(items: readonly Item[]): Promise<SettleResult[]> {
    const { settle, clock, stopped, onRetry, workerName } = this.#options;
    for (let failures = 1; ; failures++) {
      if (stopped.aborted) throw new WorkerClosedError(workerName);
      try {
        return await settle(items);
      } catch (error) {
        if (!(error instanceof StoreFailedError)) throw error;
        onRetry(error);
      }
      await pause(clock, retryPauseMs(failures), stopped);
    }
  }
}
