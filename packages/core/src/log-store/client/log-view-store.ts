import {
  type Clock,
  type DeadGroupFilter,
  type DeadGroupPage,
  type DeadGroupQuery,
  type EntryPage,
  type EntryQuery,
  type GroupPage,
  type GroupsRequest,
  type JobDetail,
  type JobFilter,
  type JobRow,
  type JobState,
  type JobStore,
  type LastAttempt,
  type LeaseExpiry,
  type LeaseRow,
  type LimitScope,
  type Page,
  type PageRequest,
  type PlanRequest,
  type QueueSummary,
  type Retention,
  type SelectionPlan,
  type StorageReport,
  type StoreCapabilities,
  type StoreHealth,
  type StoreMetrics,
  StoreReadOnlyError,
  type TimerHandle,
  type UsageReport,
  type WorkerSummary,
} from '@holdfast/contract';
import { EntryListeners } from './entry-listeners.js';
import type { LogStoreClient } from './log-store-client.js';

export interface LogViewStoreOptions {
  /** Replays the log in its current state. */
  readonly read: () => Promise<LogStoreClient>;
  /** Returns a cheap value that changes whenever the log does. */
  readonly fingerprint: () => string;
  /** Whether it is certain that no process has the log open. */
  readonly isUnowned?: () => boolean;
  readonly clock: Clock;
  readonly everyMs: number;
  /** The explanation included in `StoreReadOnlyError`. */
  readonly because: string;
  /** Present if a move has sealed the log. It replaces `because`, and is a warning of `health()`. */
  readonly sealNotice?: string | undefined;
}

/** One replay of the log. It serves queries until a newer one replaces it. */
interface Replay {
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
const PAUSE_FACTOR = 9;

/**
 * A read-only store over a log that another process owns. It replays the log whenever that has changed. Each call sees
 * one consistent replay, and finishes on it even if a newer one arrives meanwhile.
 */
export class LogViewStore implements JobStore {
  readonly capabilities: StoreCapabilities;
  readonly #options: LogViewStoreOptions;
  readonly #changedEntries = new EntryListeners();
  #current: Replay;
  #fingerprint: string;
  /** Whether the log had no owner both before and after its files were last read. */
  #isUnowned: boolean | undefined;
  /** Why the last replay failed, if it did. */
  #problem: string | undefined;
  #timer: TimerHandle | undefined;
  #refresh: Promise<void> | undefined;
  #closed = false;

  /**
   * Resolves after the first replay.
   * @throws LogCorruptError, LogVersionError, StoreOpenError
   */
  static async open(options: LogViewStoreOptions): Promise<LogViewStore> {
    const { clock } = options;
    const [startedMs, asOfMs] = [clock.monotonicMs(), clock.now()];
    const [isUnowned, fingerprint] = [options.isUnowned?.(), options.fingerprint()];
    const view = new LogViewStore(options, await options.read(), fingerprint, asOfMs);
    view.#isUnowned = isUnowned && options.isUnowned?.();
    view.#readLater(clock.monotonicMs() - startedMs);
    return view;
  }

  private constructor(options: LogViewStoreOptions, store: LogStoreClient, fingerprint: string, asOfMs: number) {
    this.#options = options;
    this.#current = replayOf(store, asOfMs, options.clock);
    this.#fingerprint = fingerprint;
    this.capabilities = { ...store.capabilities, readOnly: { because: options.sealNotice ?? options.because } };
  }

  queues(names?: readonly string[]): Promise<QueueSummary[]> {
    return this.#request((store) => store.queues(names));
  }

  job(id: string): Promise<JobDetail | undefined> {
    return this.#request((store) => store.job(id));
  }

  keyHolder(queue: string, key: string): Promise<string | undefined> {
    return this.#request((store) => store.keyHolder(queue, key));
  }

  jobStates(ids: readonly string[]): Promise<(JobState | 'missing')[]> {
    return this.#request((store) => store.jobStates(ids));
  }

  entries(query: EntryQuery): Promise<EntryPage> {
    return this.#request((store) => store.entries(query));
  }

  /** The listener is called after every new replay, because a replay does not show what has changed. */
  onEntriesChanged(namespace: string, listener: () => void): () => void {
    return this.#changedEntries.add(namespace, listener);
  }

  lastAttempts(ids: readonly string[]): Promise<LastAttempt[]> {
    return this.#request((store) => store.lastAttempts(ids));
  }

  jobNames(filter: Pick<JobFilter, 'queue'>): Promise<string[]> {
    return this.#request((store) => store.jobNames(filter));
  }

  browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    return this.#request((store) => store.browse(filter, page));
  }

  deadGroups(filter: DeadGroupFilter, page: PageRequest): Promise<DeadGroupPage> {
    return this.#request((store) => store.deadGroups(filter, page));
  }

  findDeadGroups(query: DeadGroupQuery): Promise<DeadGroupPage> {
    return this.#request((store) => store.findDeadGroups(query));
  }

  plan(jobs: PlanRequest, options?: { readonly scanMax?: number }): Promise<SelectionPlan> {
    return this.#request((store) => store.plan(jobs, options));
  }

  limitUsage(scopes: readonly LimitScope[]): Promise<UsageReport> {
    return this.#request((store) => store.limitUsage(scopes));
  }

  groups(request: GroupsRequest): Promise<GroupPage> {
    return this.#request((store) => store.groups(request));
  }

  leases(limit: number): Promise<LeaseRow[]> {
    return this.#request((store) => store.leases(limit));
  }

  leaseExpiries(): Promise<LeaseExpiry[]> {
    return this.#request((store) => store.leaseExpiries());
  }

  retentionInForce(): Promise<Retention> {
    return this.#request((store) => store.retentionInForce());
  }

  /** The files do not record workers. See `knowsWorkers`. */
  async workers(): Promise<WorkerSummary[]> {
    return [];
  }

  /** A view holds no leases. */
  onLeasesCancelled(): () => void {
    return () => {};
  }

  events(): never {
    throw new StoreReadOnlyError(this.capabilities.readOnly?.because);
  }

  metrics(): Promise<StoreMetrics> {
    return this.#request((store) => store.metrics());
  }

  async storage(): Promise<StorageReport> {
    const isUnowned = this.#isUnowned;
    return { ...(await this.#request((store) => store.storage())), ...(isUnowned && { isUnowned }) };
  }

  health(): StoreHealth {
    const { store, asOfMs } = this.#current;
    const { sealNotice } = this.#options;
    const current = { ...store.health(), ...(sealNotice && { warnings: [sealNotice] }) };
    if (this.#problem === undefined || current.status !== 'open') return { ...current, asOfMs };
    return { ...current, status: 'failed', detail: this.#problem, asOfMs };
  }

  readonly enqueue = () => this.#reject();
  readonly commit = () => this.#reject();
  readonly claim = () => this.#reject();
  readonly ack = () => this.#reject();
  readonly fail = () => this.#reject();
  readonly release = () => this.#reject();
  readonly extend = () => this.#reject();
  readonly redrive = () => this.#reject();
  readonly cancel = () => this.#reject();
  readonly remove = () => this.#reject();
  readonly runNow = () => this.#reject();
  readonly reschedule = () => this.#reject();
  readonly reprioritise = () => this.#reject();
  readonly clone = () => this.#reject();
  readonly pause = () => this.#reject();
  readonly resume = () => this.#reject();
  readonly note = () => this.#reject();
  readonly transfer = () => this.#reject();
  readonly endJobs = () => this.#reject();
  readonly waitForEnd = () => this.#reject();
  readonly clearHold = () => this.#reject();

  async close(): Promise<void> {
    this.#closed = true;
    if (this.#timer !== undefined) this.#options.clock.clearTimer(this.#timer);
    await this.#refresh;
    await this.#current.store.close();
  }

  #reject(): Promise<never> {
    return Promise.reject(new StoreReadOnlyError(this.capabilities.readOnly?.because));
  }

  async #request<Result>(query: (store: LogStoreClient) => Promise<Result>): Promise<Result> {
    const current = this.#current;
    current.calls++;
    try {
      return await query(current.store);
    } finally {
      current.calls--;
      closeIfDone(current);
    }
  }

  #readLater(tookMs: number): void {
    if (this.#closed) return;
    const { clock, everyMs } = this.#options;
    this.#timer = clock.setTimer(
      Math.max(everyMs, PAUSE_FACTOR * tookMs),
      () => {
        this.#refresh = this.#read();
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
    const [isUnowned, fingerprint] = [this.#options.isUnowned?.(), this.#options.fingerprint()];
    if (fingerprint !== this.#fingerprint) {
      const previous = this.#current;
      this.#current = replayOf(await this.#options.read(), asOfMs, this.#options.clock);
      previous.replaced = true;
      closeIfDone(previous);
      this.#fingerprint = fingerprint;
      this.#changedEntries.emit('all');
    }
    this.#current.asOfMs = asOfMs;
    this.#isUnowned = isUnowned && this.#options.isUnowned?.();
  }
}

/** If the replay's thread is lost, the client restarts it on the then-current log, so `asOfMs` must advance. */
function replayOf(store: LogStoreClient, asOfMs: number, clock: Clock): Replay {
  const replay: Replay = { store, asOfMs, calls: 0, replaced: false };
  let lostAtMs = asOfMs;
  store.onHealthChange(({ status }) => {
    if (status === 'failed') lostAtMs = clock.now();
    else if (status === 'open') replay.asOfMs = lostAtMs;
  });
  return replay;
}

/** Closes a replaced replay in the background. Errors are ignored: they mean that its thread is already gone. */
function closeIfDone(replay: Replay): void {
  if (replay.replaced && replay.calls === 0) replay.store.close().catch(() => {});
}
