import { type Clock, type SettleResult, StoreFailedError, WorkerClosedError } from '@holdfast/contract';
import { type BackgroundTask, type BackgroundTasks, STORE_LIMITS } from '@holdfast/contract/internal';
import { pause, retryPauseMs } from '../../runtime/delays.js';
import { invariant } from '../../runtime/invariant.js';

export interface SettleBatchOptions<Item> {
  readonly settle: (items: readonly Item[]) => Promise<SettleResult[]>;
  /** An upper bound of the bytes that an item adds to a call. Default: 0. */
  readonly bytesOf?: (item: Item) => number;
  readonly clock: Clock;
  readonly tasks: BackgroundTasks;
  readonly workerName: string;
  /** Maximum number of concurrent calls. */
  readonly callsMax: number;
  /** Delays a call until the other items of this event loop turn have been added. */
  readonly schedule: (send: () => void) => void;
  /** Stops the retries when aborted. */
  readonly stopped: AbortSignal;
  readonly onRetry: (error: unknown) => void;
}

/** Receives the result for one item, exactly once, and must not throw. It avoids allocating a promise for each job. */
export interface SettleListener {
  onResult(result: SettleResult): void;
  /**
   * Receives any store error except StoreFailedError, which is retried until the worker stops and then becomes
   * WorkerClosedError.
   */
  onError(error: unknown): void;
}

/**
 * Batches calls that settle attempts. An item is sent at once if fewer than `callsMax` calls are pending, and otherwise
 * joins the next call. A failed call is retried until the store responds: settling twice with one token is harmless,
 * and the result is `stale` if the lease was lost in the meantime.
 */
export class SettleBatch<Item> {
  readonly #options: SettleBatchOptions<Item>;
  /** The items waiting to be sent, and their listeners at the same indexes. */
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
    this.#options.schedule(() => void this.#sendAll());
  }

  async #sendAll(): Promise<void> {
    while (this.#items.length > 0) {
      const count = this.#batchSize();
      await this.#send(this.#items.splice(0, count), this.#listeners.splice(0, count));
    }
    this.#senders--;
  }

  /** How many waiting items fit into one call. A store rejects an oversized call as a whole. */
  #batchSize(): number {
    const { bytesOf } = this.#options;
    const countMax = Math.min(this.#items.length, STORE_LIMITS.settleItemsMax);
    if (bytesOf === undefined) return countMax;
    let bytes = 0;
    for (let count = 0; count < countMax; count++) {
      bytes += bytesOf(this.#items[count]!);
      if (count > 0 && bytes > STORE_LIMITS.settleBytesMax) return count;
    }
    return countMax;
  }

  async #send(items: readonly Item[], listeners: readonly SettleListener[]): Promise<void> {
    let results: readonly SettleResult[];
    try {
      results = await this.#withRetries(items);
      invariant(results.length === items.length, 'the store returns one result for each item');
    } catch (error) {
      for (const listener of listeners) listener.onError(error);
      return;
    }
    for (let index = 0; index < listeners.length; index++) listeners[index]!.onResult(results[index]!);
  }

  async #withRetries(items: readonly Item[]): Promise<SettleResult[]> {
    const { settle, clock, stopped, onRetry, workerName, tasks } = this.#options;
    let task: BackgroundTask | undefined;
    try {
      for (let failures = 1; !stopped.aborted; failures++) {
        try {
          const results = await settle(items);
          task?.succeeded();
          return results;
        } catch (error) {
          if (!(error instanceof StoreFailedError)) throw error;
          onRetry(error);
          task ??= tasks.create('storing job outcomes', { critical: true });
          task.failed(error);
        }
        await pause(clock, retryPauseMs(failures), stopped);
      }
      throw new WorkerClosedError(workerName);
    } finally {
      task?.reset();
    }
  }
}
