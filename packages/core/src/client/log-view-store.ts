import {
  type Clock,
  type DeadGroupFilter,
  type DeadGroupPage,
  type JobDetail,
  type JobFilter,
  type JobRow,
  type JobStore,
  type LeaseExpiry,
  type LeaseRow,
  type Page,
  type PageRequest,
  type PlanRequest,
  type QueueSummary,
  type SelectionPlan,
  type StorageReport,
  type StoreCapabilities,
  type StoreHealth,
  type StoreMetrics,
  StoreReadOnlyError,
  type TimerHandle,
} from '@holdfast/contract';
import type { LogStoreClient } from './log-store-client.js';

export interface LogViewStoreOptions {
  /** Replays the log in its current state. */
  readonly read: () => Promise<LogStoreClient>;
  /** Returns a cheap value that changes whenever the log does. */
  readonly fingerprint: () => string;
  readonly clock: Clock;
  readonly everyMs: number;
  /** The explanation included in `StoreReadOnlyError`. */
  readonly because: string;
}

/** One replay of the log. It serves queries until a newer one replaces it. */
interface Reading {
  readonly store: LogStoreClient;
  /** The wall-clock time that the data reflects. */
  asOfMs: number;
  /** Number of calls in flight. */
  calls: number;
  replaced: boolean;
}

/**
 * After a slow replay, pause for this multiple of its duration, so that at most a tenth of the time goes to replays.
 */
const PAUSE_PART = 9;

/**
 * A read-only store over a log that another process owns. It replays the log whenever that has changed. Each call sees
 * one consistent replay, and finishes on it even if a newer one arrives meanwhile.
 */
export class LogViewStore implements JobStore {
  readonly capabilities: StoreCapabilities;
  readonly #options: LogViewStoreOptions;
  #shown: Reading;
  #fingerprint: string;
  /** Why the last replay failed, if it did. */
  #problem: string | undefined;
  #timer: TimerHandle | undefined;
  #reading: Promise<void> | undefined;
  #closed = false;

  /**
   * Resolves after the first replay.
   * @throws LogCorruptError, LogVersionError, StoreOpenError
   */
  static async open(options: LogViewStoreOptions): Promise<LogViewStore> {
    const { clock } = options;
    const [startedMs, asOfMs] = [clock.monotonicMs(), clock.now()];
    const fingerprint = options.fingerprint();
    const view = new LogViewStore(options, await options.read(), fingerprint, asOfMs);
    view.#readLater(clock.monotonicMs() - startedMs);
    return view;
  }

  private constructor(options: LogViewStoreOptions, store: LogStoreClient, fingerprint: string, asOfMs: number) {
    this.#options = options;
    this.#shown = readingOf(store, asOfMs, options.clock);
    this.#fingerprint = fingerprint;
    this.capabilities = { ...store.capabilities, readOnly: { because: options.because } };
  }

  queues(names?: readonly string[]): Promise<QueueSummary[]> {
    return this.#ask((store) => store.queues(names));
  }

  job(id: string): Promise<JobDetail | undefined> {
    return this.#ask((store) => store.job(id));
  }

  browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    return this.#ask((store) => store.browse(filter, page));
  }

  deadGroups(filter: DeadGroupFilter, page: PageRequest): Promise<DeadGroupPage> {
    return this.#ask((store) => store.deadGroups(filter, page));
  }

  plan(jobs: PlanRequest, options?: { readonly scanMax?: number }): Promise<SelectionPlan> {
    return this.#ask((store) => store.plan(jobs, options));
  }

  leases(limit: number): Promise<LeaseRow[]> {
    return this.#ask((store) => store.leases(limit));
  }

  leaseExpiries(): Promise<LeaseExpiry[]> {
    return this.#ask((store) => store.leaseExpiries());
  }

  metrics(): Promise<StoreMetrics> {
    return this.#ask((store) => store.metrics());
  }

  storage(): Promise<StorageReport> {
    return this.#ask((store) => store.storage());
  }

  health(): StoreHealth {
    const { store, asOfMs } = this.#shown;
    const shown = store.health();
    if (this.#problem === undefined || shown.status !== 'open') return { ...shown, asOfMs };
    return { ...shown, status: 'failed', detail: this.#problem, asOfMs };
  }

  readonly enqueue = () => this.#refuse();
  readonly claim = () => this.#refuse();
  readonly ack = () => this.#refuse();
  readonly fail = () => this.#refuse();
  readonly release = () => this.#refuse();
  readonly extend = () => this.#refuse();
  readonly redrive = () => this.#refuse();
  readonly cancel = () => this.#refuse();
  readonly remove = () => this.#refuse();
  readonly runNow = () => this.#refuse();
  readonly reprioritise = () => this.#refuse();
  readonly clone = () => this.#refuse();
  readonly pause = () => this.#refuse();
  readonly resume = () => this.#refuse();

  async close(): Promise<void> {
    this.#closed = true;
    if (this.#timer !== undefined) this.#options.clock.clearTimer(this.#timer);
    await this.#reading;
    await this.#shown.store.close();
  }

  #refuse(): Promise<never> {
    return Promise.reject(new StoreReadOnlyError(this.#options.because));
  }

  async #ask<Answer>(question: (store: LogStoreClient) => Promise<Answer>): Promise<Answer> {
    const shown = this.#shown;
    shown.calls++;
    try {
      return await question(shown.store);
    } finally {
      shown.calls--;
      closeIfDone(shown);
    }
  }

  #readLater(tookMs: number): void {
    if (this.#closed) return;
    const { clock, everyMs } = this.#options;
    this.#timer = clock.setTimer(
      Math.max(everyMs, PAUSE_PART * tookMs),
      () => {
        this.#reading = this.#read();
      },
      true,
    );
  }

  /** If the replay fails, the previous one keeps serving queries until the next attempt. */
  async #read(): Promise<void> {
    const { clock } = this.#options;
    const startedMs = clock.monotonicMs();
    try {
      await this.#readIfChanged(clock.now());
      this.#problem = undefined;
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      this.#problem = `The log could not be reread, so the jobs shown may be out of date. ${why}`;
    }
    this.#readLater(clock.monotonicMs() - startedMs);
  }

  async #readIfChanged(asOfMs: number): Promise<void> {
    const fingerprint = this.#options.fingerprint();
    if (fingerprint !== this.#fingerprint) {
      const former = this.#shown;
      this.#shown = readingOf(await this.#options.read(), asOfMs, this.#options.clock);
      former.replaced = true;
      closeIfDone(former);
      this.#fingerprint = fingerprint;
    }
    this.#shown.asOfMs = asOfMs;
  }
}

/** If the replay's thread is lost, the client restarts it on the then-current log, so `asOfMs` must advance. */
function readingOf(store: LogStoreClient, asOfMs: number, clock: Clock): Reading {
  const reading: Reading = { store, asOfMs, calls: 0, replaced: false };
  let lostAtMs = asOfMs;
  store.onHealthChange(({ status }) => {
    if (status === 'failed') lostAtMs = clock.now();
    else if (status === 'open') reading.asOfMs = lostAtMs;
  });
  return reading;
}

/** Closes a replaced replay in the background. Errors are ignored: they mean that its thread is already gone. */
function closeIfDone(reading: Reading): void {
  if (reading.replaced && reading.calls === 0) reading.store.close().catch(() => {});
}
