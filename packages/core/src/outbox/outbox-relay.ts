import { type Clock, HoldfastError, InvalidArgumentError } from '@holdfast/contract';
import {
  checkedMs,
  checkInteger,
  metaOptionsOf,
  type OptionKinds,
  optionsOf,
  readJobFacts,
  readOptions,
  typeOnly,
  UNRECORDED_LEVELS,
} from '@holdfast/contract/internal';
import type { JobOptions } from '../job-options/job-options.js';
import { Queue } from '../producer/queue.js';
import { warn } from '../runtime/emitter.js';
import { idleFor, PassLoop, type PassResult } from '../runtime/pass-loop.js';
import type { Outbox, OutboxRejections, OutboxRow } from './outbox.js';
import { OutboxFailedError, OutboxRowRejectedError } from './outbox-errors.js';

/** The part of `Queue` that a relay uses. */
export interface OutboxQueue {
  readonly name: string;
  enqueue(name: string, payload: unknown, options: JobOptions & { readonly requestId: string }): Promise<unknown>;
}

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
/**
 * Limits the payloads that are enqueued concurrently. The log store rejects enqueues while its backlog is too large,
 * and would do so on every retry of the same rows.
 */
const CHUNK_CHARACTERS = 8 * 1024 * 1024;

/**
 * Moves jobs from an outbox into a queue, one batch at a time. Any number of relays, in any number of processes, can
 * share one table.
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
    while (!this.#loop.isStopped && (await this.#carry()) === this.#rowsMax);
    return idleFor(this.#pollIntervalMs);
  }

  async #carry(): Promise<number> {
    let rejections: OutboxRejections = new Map();
    const rows = await this.#outbox.carry(this.#rowsMax, async (batch) => {
      rejections = await this.#store(batch);
      return rejections;
    });
    // Report only after the marks are committed, so that each rejection is reported once.
    for (const rejection of rejections.values()) this.#report(rejection);
    return rows;
  }

  /** @throws if the store fails */
  async #store(rows: readonly OutboxRow[]): Promise<OutboxRejections> {
    const rejections = new Map<OutboxRow, OutboxRowRejectedError>();
    for (const chunk of chunksOf(rows)) {
      for (const [row, rejection] of await this.#storeChunk(chunk)) rejections.set(row, rejection);
    }
    return rejections;
  }

  /** Enqueues rows concurrently, so that they share one sync of the log. */
  async #storeChunk(rows: readonly OutboxRow[]): Promise<OutboxRejections> {
    const rejections = new Map<OutboxRow, OutboxRowRejectedError>();
    // Every enqueue must finish before the transaction ends, even if one fails.
    const results = await Promise.allSettled(rows.map((row) => this.#enqueue(row)));
    for (const [index, result] of results.entries()) {
      if (result.status === 'fulfilled') continue;
      if (isFailureOfStore(result.reason)) throw result.reason;
      const row = rows[index]!;
      rejections.set(row, new OutboxRowRejectedError(this.#queue.name, row, result.reason));
    }
    return rejections;
  }

  async #enqueue({ requestId, name, payload, options }: OutboxRow): Promise<void> {
    const value = this.#outbox.codec.decode(payload);
    await this.#queue.enqueue(name, value, { ...parseJobOptions(options), requestId });
  }

  #report(error: OutboxFailedError | OutboxRowRejectedError): void {
    try {
      this.#onError(error);
    } catch (thrown) {
      warn(thrown);
    }
  }
}

/** Splits rows into chunks of limited payload size, in order. */
function* chunksOf(rows: readonly OutboxRow[]): Generator<readonly OutboxRow[]> {
  let from = 0;
  let characters = 0;
  for (const [index, { payload }] of rows.entries()) {
    // A custom table may hold something other than text. That row is rejected later, like any invalid one.
    characters += typeof payload === 'string' ? payload.length : 0;
    if (characters < CHUNK_CHARACTERS && index < rows.length - 1) continue;
    yield rows.slice(from, index + 1);
    from = index + 1;
    characters = 0;
  }
}

/** @throws InvalidArgumentError */
function parseJobOptions(text: string | undefined): object {
  if (text === undefined) return {};
  const options: unknown = JSON.parse(text);
  if (!isRecord(options))
    throw new InvalidArgumentError('the options column', typeOnly(options), 'a JSON object of job options');
  const { headers: stored }: JobOptions = options;
  if (!isRecord(stored)) return options;
  // Release 0.5.0 wrote an option as a header. Its other reserved headers can only have been copied from another job.
  const { headers, meta } = readJobFacts(UNRECORDED_LEVELS, stored);
  return { ...metaOptionsOf(meta), ...options, headers };
}

function isRecord(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Distinguishes errors that would affect every row from those caused by one job's name, size, options or payload. */
function isFailureOfStore(error: unknown): boolean {
  return error instanceof HoldfastError && (error.outcome === 'unknown' || /^(STORE|LOG)_/.test(error.code));
}
