import { type Clock, InvalidArgumentError } from '@holdfast/contract';
import { checkedMs, checkInteger, type OptionKinds, optionsOf, readOptions } from '@holdfast/contract/internal';
import { Queue } from '../producer/queue.js';
import { warn } from '../runtime/emitter.js';
import { idleFor, PassLoop, type PassResult } from '../runtime/pass-loop.js';
import { enqueueRows, type OutboxQueue } from './enqueue-rows.js';
import { LOCK_SILENCE_MS, type LockedRow, type Outbox, type OutboxRejections } from './outbox.js';
import { OutboxFailedError, type OutboxRowRejectedError } from './outbox-errors.js';

export interface OutboxRelayOptions {
  /** The queue to which the relay moves the rows. */
  readonly queue: OutboxQueue;
  /** The outbox from which the relay takes the rows, as returned by `pgOutbox` or `mysqlOutbox`. */
  readonly outbox: Outbox;
  /**
   * How often the relay polls for rows, such as those that a crash has left or that other programs have written.
   * `relay.wake()` makes it poll at once.
   * @defaultValue 5 s
   * @range 1 ms to 24 h
   */
  readonly pollIntervalMs?: number;
  /**
   * The most rows that the relay locks and moves in one transaction.
   * @defaultValue 100
   * @range 1 to 1,000
   */
  readonly rowsMax?: number;
  /**
   * How often the relay retries the rows that the queue has rejected. It also retries them when it starts.
   * @defaultValue 1 h
   * @range 1 ms to 24 h
   */
  readonly retryRejectedEveryMs?: number;
  /** Called for each row that the queue rejects, and once for each outage of the database or the store. */
  readonly onError: (error: OutboxFailedError | OutboxRowRejectedError) => void;
  /**
   * Replaces the clock in tests.
   * @defaultValue The system clock
   */
  readonly clock: Clock;
}

const OPTIONS: OptionKinds<OutboxRelayOptions> = {
  queue: 'other',
  outbox: 'other',
  pollIntervalMs: 'number',
  rowsMax: 'number',
  retryRejectedEveryMs: 'number',
  onError: 'other',
  clock: 'other',
};
const POLL_INTERVAL_MS = 5000;
const ROWS = 100;
const ROWS_MAX = 1000;
const RETRY_REJECTED_EVERY_MS = 3_600_000;
const EVERY_MS_MAX = 86_400_000;
/** The pause while another relay is carrying rows. Waiting for the next poll instead would lose a `wake`. */
const LOCKED_RETRY_MS = 200;
/** A row that stays locked for this long is reported, because it stops the whole table. */
const LOCKED_MS_MAX = 4 * LOCK_SILENCE_MS;

/**
 * Moves jobs from an outbox into a queue, one batch at a time. Any number of relays, in any number of processes, can
 * share one table. They take turns, so that the jobs of a group keep their order.
 */
export class OutboxRelay {
  readonly #queue: OutboxQueue;
  readonly #outbox: Outbox;
  readonly #pollIntervalMs: number;
  readonly #rowsMax: number;
  readonly #retryRejectedEveryMs: number;
  readonly #onError: OutboxRelayOptions['onError'];
  readonly #clock: Clock;
  readonly #loop: PassLoop;
  #retryRejectedAtMs = 0;
  #locked: (LockedRow & { readonly sinceMs: number }) | undefined;

  /** @throws InvalidArgumentError if an option is invalid */
  static start(options: OutboxRelayOptions): OutboxRelay {
    const relay = new OutboxRelay(readOptions(optionsOf('startOutboxRelay'), options, OPTIONS));
    void relay.#loop.start();
    return relay;
  }

  private constructor(options: OutboxRelayOptions) {
    const { queue, clock, rowsMax = ROWS } = options;
    const { pollIntervalMs = POLL_INTERVAL_MS, retryRejectedEveryMs = RETRY_REJECTED_EVERY_MS } = options;
    if (typeof options.onError !== 'function') {
      throw new InvalidArgumentError(
        'onError',
        options.onError,
        'a function',
        'Without it, failures would go unreported.',
      );
    }
    checkInteger('rowsMax', rowsMax, 1, ROWS_MAX);
    this.#pollIntervalMs = checkedMs('pollIntervalMs', pollIntervalMs, 1, EVERY_MS_MAX);
    this.#retryRejectedEveryMs = checkedMs('retryRejectedEveryMs', retryRejectedEveryMs, 1, EVERY_MS_MAX);
    this.#rowsMax = rowsMax;
    this.#queue = queue;
    this.#loop = new PassLoop(
      { task: `outbox relay for ${queue.name}`, critical: true, run: () => this.#pass() },
      {
        store: queue instanceof Queue ? queue.store : {},
        clock,
        unref: false,
        onError: (error) => this.#report(new OutboxFailedError(queue.name, error)),
      },
    );
    this.#outbox = options.outbox;
    this.#onError = options.onError;
    this.#clock = clock;
    this.#retryRejectedAtMs = this.#clock.monotonicMs();
  }

  /**
   * Makes the relay poll now. Call it after committing new rows. Repeated calls are merged into one poll, and the
   * backoff after a failure is not shortened. Never throws.
   */
  wake(): void {
    this.#loop.wake();
  }

  /**
   * Stops the relay after the current batch. Remaining rows wait for the next start. Close your pool after this
   * resolves.
   */
  close(): Promise<void> {
    return this.#loop.close();
  }

  async #pass(): Promise<PassResult> {
    if (this.#clock.monotonicMs() >= this.#retryRejectedAtMs) {
      await this.#outbox.retryRefused();
      this.#retryRejectedAtMs = this.#clock.monotonicMs() + this.#retryRejectedEveryMs;
    }
    while (!this.#loop.isStopped) {
      const carried = await this.#carry();
      if (typeof carried !== 'number') return this.#waitForLock(carried);
      this.#locked = undefined;
      if (carried < this.#rowsMax) break;
    }
    return idleFor(this.#pollIntervalMs);
  }

  async #carry(): Promise<number | LockedRow> {
    let rejections: OutboxRejections = new Map();
    const carried = await this.#outbox.carry(this.#rowsMax, async (rows, renewLock) => {
      let renewedAtMs = this.#clock.monotonicMs();
      // Only progress renews the lock, so a relay whose store hangs gives way to the others.
      const onProgress = (): Promise<void> | undefined => {
        if (this.#clock.monotonicMs() - renewedAtMs < LOCK_SILENCE_MS / 6) return undefined;
        renewedAtMs = this.#clock.monotonicMs();
        return renewLock?.();
      };
      rejections = await enqueueRows(rows, { queue: this.#queue, codec: this.#outbox.codec, onProgress });
      return rejections;
    });
    // Report only after the marks are committed, so that each rejection is reported once.
    for (const rejection of rejections.values()) this.#report(rejection);
    return carried;
  }

  #waitForLock({ lockedId }: LockedRow): PassResult {
    const nowMs = this.#clock.monotonicMs();
    if (this.#locked?.lockedId !== lockedId) this.#locked = { lockedId, sinceMs: nowMs };
    if (nowMs - this.#locked.sinceMs < LOCKED_MS_MAX) return idleFor(Math.min(LOCKED_RETRY_MS, this.#pollIntervalMs));
    throw new Error(
      `Another transaction has locked row ${lockedId} for more than ${LOCKED_MS_MAX / 1000} s, and later rows must ` +
        'not overtake it. End that transaction.',
    );
  }

  #report(error: OutboxFailedError | OutboxRowRejectedError): void {
    try {
      this.#onError(error);
    } catch (thrown) {
      warn(thrown);
    }
  }
}
