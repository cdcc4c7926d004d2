import {
  type AckItem,
  type AckOptions,
  type ActionOrigin,
  type ActionOutcome,
  type ClaimRequest,
  type Clock,
  type Commit,
  type CommitOptions,
  type CommitResult,
  type DeadGroupFilter,
  type DeadGroupPage,
  type DeadGroupQuery,
  type DroppedRequestIds,
  type Enqueued,
  type EntryPage,
  type EntryQuery,
  type EventsRequest,
  type ExtendItem,
  type FailItem,
  type GroupPage,
  type GroupsRequest,
  type JobDetail,
  type JobEnd,
  type JobEnding,
  type JobFilter,
  type JobId,
  type JobRow,
  type JobState,
  type JobStore,
  type LastAttempt,
  type LeasedJob,
  type LeaseExpiry,
  type LeaseRef,
  type LeaseRow,
  type LimitScope,
  type NamedJobs,
  type NewJob,
  type NoteItem,
  type Page,
  type PageRequest,
  type PauseOptions,
  type Payload,
  type PlanRequest,
  type QueuePause,
  type QueueSummary,
  type RecoveryReport,
  type ReleaseItem,
  type Retention,
  type RetentionOptions,
  type Selection,
  type SelectionPlan,
  type SettleResult,
  type StorageReport,
  type StoreCapabilities,
  StoreClosedError,
  type StoreEnqueueOptions,
  type StoreEvent,
  type StoreHealth,
  type StoreMetrics,
  type UsageReport,
  type WorkerSummary,
} from '@holdfast/contract';
import { COMMON_CAPABILITIES, isClaimAbandoned, releaseHeldCalls } from '@holdfast/contract/internal';
import {
  checkEndWait,
  checkedClaim,
  checkedEnding,
  checkedEvents,
  checkedJobIds,
  checkedKeyLookup,
  checkedPriority,
  checkedRequestId,
  checkedRetention,
  checkedRunAt,
  checkedSelection,
  checkedTarget,
  checkNewJobs,
  rejectTransaction,
  requestFingerprint,
  requestIdBoundsOf,
} from '@holdfast/contract/rules';
import { MemoryEntries } from './entries/memory-entries.js';
import { enqueue } from './jobs/enqueueing.js';
import { JobTable } from './jobs/job-table.js';
import { release } from './jobs/leasing.js';
import { RequestTable } from './jobs/request-table.js';
import type { Totals } from './jobs/totals.js';
import { MemoryLimits } from './limits/memory-limits.js';
import { type MemoryStoreOptions, readMemoryOptions } from './memory-store-options.js';
import { OperatorActions } from './operator-actions.js';
import { JobQueries } from './queries/job-queries.js';
import { Settlements } from './settlements.js';
import { StoreRun } from './store-run.js';

const TAG_BYTES = 4;

/**
 * Creates an in-memory `JobStore`, for tests and as the reference implementation of the contract. Every change to a
 * job scans all jobs, so it suits thousands of jobs, not millions.
 * @example
 * const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
 */
export function memoryStore(options: MemoryStoreOptions): MemoryStore {
  return new MemoryStore(options);
}

/** The in-memory store that `memoryStore` creates. */
export class MemoryStore implements JobStore {
  readonly capabilities: StoreCapabilities = { kind: 'memory', ...COMMON_CAPABILITIES };
  readonly #clock: Clock;
  readonly #ignoresTransactions: boolean;
  readonly #table: JobTable;
  readonly #requests = new RequestTable(() => requestIdBoundsOf(this.#table.retention.current));
  readonly #settlements: Settlements;
  readonly #actions: OperatorActions;
  readonly #entries: MemoryEntries;
  readonly #limits: MemoryLimits;
  readonly #queries: JobQueries;
  #run: StoreRun;
  #closed = false;

  constructor(options: MemoryStoreOptions) {
    const { clock, random, retention, ignoresTransactions = false } = readMemoryOptions(options);
    this.#clock = clock;
    this.#ignoresTransactions = ignoresTransactions;
    const tag = `m${Buffer.from(random.bytes(TAG_BYTES)).toString('hex')}`;
    this.#table = new JobTable(tag, random, checkedRetention(retention));
    this.#run = new StoreRun(this.#table, clock, 'new');
    const openRun = () => this.#openRun();
    this.#settlements = new Settlements(this.#table, openRun);
    this.#actions = new OperatorActions(this.#table, openRun);
    this.#entries = new MemoryEntries(this.#table, this.#actions, openRun);
    this.#limits = new MemoryLimits(this.#table, openRun);
    this.#queries = new JobQueries(this.#table, openRun);
  }

  async enqueue(jobs: readonly NewJob[], options?: StoreEnqueueOptions): Promise<Enqueued[]> {
    this.#rejectIfClosed();
    const requestId = checkedRequestId(options);
    if (!this.#ignoresTransactions) rejectTransaction('enqueue', options);
    checkNewJobs(jobs);
    return this.#run.change((instant) => {
      const store = () => enqueue(this.#table, jobs, instant);
      return requestId === undefined || jobs.length === 0
        ? store()
        : this.#requests.once(requestId, requestFingerprint(jobs, options?.asPassed), instant.wallMs, store);
    });
  }

  async claim(request: ClaimRequest): Promise<LeasedJob[]> {
    this.#rejectIfClosed();
    const checked = checkedClaim(request);
    const { signal } = request;
    if (signal?.aborted) return [];
    const jobs = await this.#run.claim(checked, signal);
    if (!isClaimAbandoned(signal)) return jobs;
    if (!this.#closed) this.#run.change((instant) => jobs.map((job) => release(this.#table, job, instant)));
    return [];
  }

  async ack(items: readonly AckItem[], options?: AckOptions): Promise<SettleResult[]> {
    this.#rejectIfClosed();
    if (!this.#ignoresTransactions) rejectTransaction('ack', options);
    return this.#settlements.ack(items);
  }

  async fail(items: readonly FailItem[]): Promise<SettleResult[]> {
    return this.#settlements.fail(items);
  }

  async release(items: readonly ReleaseItem[]): Promise<SettleResult[]> {
    return this.#settlements.release(items);
  }

  async extend(items: readonly ExtendItem[]): Promise<SettleResult[]> {
    return this.#settlements.extend(items);
  }

  async note(items: readonly NoteItem[]): Promise<SettleResult[]> {
    return this.#settlements.note(items);
  }

  async redrive(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'redrive' }, selection, by);
  }

  async cancel(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'cancel' }, selection, by);
  }

  onLeasesCancelled(listener: (leases: readonly LeaseRef[]) => void): () => void {
    return this.#actions.leasesCancelled.add(listener);
  }

  async remove(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'remove' }, selection, by);
  }

  async runNow(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'runNow' }, selection, by);
  }

  async reschedule(selection: Selection, runAtMs: number, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'reschedule', runAtMs: checkedRunAt(runAtMs) }, selection, by);
  }

  async reprioritise(selection: Selection, priority: number, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'reprioritise', priority: checkedPriority(priority) }, selection, by);
  }

  async transfer(selection: Selection, queue: string, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'transfer', queue: checkedTarget(queue) }, selection, by);
  }

  async endJobs(jobs: NamedJobs, ending: JobEnding, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#actions.apply({ kind: 'end', ending: checkedEnding(checkedSelection(jobs), ending) }, jobs, by);
  }

  async clone(id: JobId, by: ActionOrigin, changes?: { readonly payload?: Payload }): Promise<Enqueued | undefined> {
    return this.#actions.clone(id, by, changes?.payload);
  }

  async pause(queue: string, by: ActionOrigin, options?: PauseOptions): Promise<QueuePause> {
    return this.#actions.pause(queue, by, options);
  }

  async resume(queue: string, by: ActionOrigin): Promise<boolean> {
    return this.#actions.resume(queue, by);
  }

  async entries(query: EntryQuery): Promise<EntryPage> {
    return this.#entries.read(query);
  }

  async commit(change: Commit, options?: CommitOptions): Promise<CommitResult> {
    this.#rejectIfClosed();
    if (!this.#ignoresTransactions) rejectTransaction('commit', options);
    return this.#entries.commit(change, options?.transaction !== undefined);
  }

  async jobStates(ids: readonly JobId[]): Promise<(JobState | 'missing')[]> {
    return this.#entries.jobStates(ids);
  }

  onEntriesChanged(namespace: string, listener: () => void): () => void {
    return this.#entries.onChanged(namespace, listener);
  }

  async limitUsage(scopes: readonly LimitScope[]): Promise<UsageReport> {
    return this.#limits.usage(scopes);
  }

  async groups(request: GroupsRequest): Promise<GroupPage> {
    return this.#limits.groups(request);
  }

  async clearHold(scope: LimitScope): Promise<boolean> {
    return this.#limits.clearHold(scope);
  }

  async queues(names?: readonly string[]): Promise<QueueSummary[]> {
    return this.#queries.queues(names);
  }

  async job(id: string): Promise<JobDetail | undefined> {
    return this.#queries.job(id);
  }

  async jobDetails(ids: readonly JobId[]): Promise<(JobDetail | undefined)[]> {
    return checkedJobIds('ids', ids).map((id) => this.#queries.job(id));
  }

  async lastAttempts(ids: readonly JobId[]): Promise<LastAttempt[]> {
    return this.#queries.lastAttempts(ids);
  }

  async jobNames(filter: Pick<JobFilter, 'queue'>): Promise<string[]> {
    return this.#queries.jobNames(filter);
  }

  jobInTransaction(id: JobId): Promise<JobDetail | undefined> {
    return this.job(id);
  }

  async keyHolder(queue: string, key: string): Promise<JobId | undefined> {
    checkedKeyLookup(queue, key);
    return this.#openRun().read(({ wallMs }) => this.#table.keys.holder(this.#table, queue, key, wallMs));
  }

  async waitForEnd(queue: string, id: string, signal?: AbortSignal): Promise<JobEnd> {
    this.#rejectIfClosed();
    checkEndWait(queue, id, signal);
    return this.#run.read(() => this.#run.ends.wait(queue, id, signal));
  }

  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    return this.#queries.browse(filter, page);
  }

  async deadGroups(filter: DeadGroupFilter, page: PageRequest): Promise<DeadGroupPage> {
    return this.#queries.deadGroups(filter, page);
  }

  async findDeadGroups(query: DeadGroupQuery): Promise<DeadGroupPage> {
    return this.#queries.findDeadGroups(query);
  }

  async plan(jobs: PlanRequest, options: { readonly scanMax?: number } = {}): Promise<SelectionPlan> {
    return this.#queries.plan(jobs, options.scanMax);
  }

  async workers(): Promise<WorkerSummary[]> {
    return this.#openRun().workers();
  }

  async leases(limit: number): Promise<LeaseRow[]> {
    return this.#queries.leases(limit);
  }

  async retentionInForce(): Promise<Retention> {
    this.#rejectIfClosed();
    return this.#table.retention.current;
  }

  async leaseExpiries(): Promise<LeaseExpiry[]> {
    return this.#openRun().read(() => this.#table.leaseExpiries.toReversed());
  }

  events(request: EventsRequest = {}): AsyncIterable<StoreEvent> {
    this.#rejectIfClosed();
    const checked = checkedEvents(request);
    return this.#run.events.listen(checked, request.signal);
  }

  async metrics(): Promise<StoreMetrics> {
    return this.#openRun().read(() => metricsOf(this.#table.totals, this.#requests.dropped));
  }

  async storage(): Promise<StorageReport> {
    this.#rejectIfClosed();
    return storageOf(this.#table.tag, this.#run.recovery);
  }

  health(): StoreHealth {
    return this.#closed
      ? { status: 'closed', detail: 'The store was closed.', reopened: 0 }
      : { status: 'open', reopened: 0 };
  }

  /** Releases leased jobs, as every store does on a clean shutdown. */
  async close(): Promise<void> {
    releaseHeldCalls(this);
    if (this.#closed) return;
    this.#closed = true;
    this.#run.close();
  }

  /**
   * Simulates the restart of a durable store. With `'closed'`, leased jobs are released, as at a shutdown. With
   * `'killed'`, their attempts fail, as after a crash.
   *
   * Earlier tokens become stale. The store is usable immediately, even if it was closed, and `retention` replaces its
   * retention options.
   */
  restart(how: 'closed' | 'killed', retention?: RetentionOptions): void {
    if (retention !== undefined) this.#table.retention.preferOwn(checkedRetention(retention));
    this.#run.invalidate();
    if (!this.#closed && how === 'closed') this.#run.close();
    this.#run.abandon();
    this.#run.events.end();
    // A log counts these from when it was opened.
    this.#table.evictedDead.clear();
    this.#run = new StoreRun(this.#table, this.#clock, how);
    this.#closed = false;
  }

  /**
   * Clears what outlives jobs: request ids, dedupe windows, and the starts and holds that count against limits. Use it
   * between tests that share a store.
   */
  forgetRequestsAndWindows(): void {
    this.#table.keys.forgetWindows();
    this.#table.usage.clear();
    this.#requests.clear();
    this.#run.invalidate();
  }

  /** Deletes all entries, including schedules, limits and the audit trail. Use it between tests that share a store. */
  forgetEntries(): void {
    this.#entries.clear();
    this.#run.invalidate();
  }

  #openRun(): StoreRun {
    this.#rejectIfClosed();
    return this.#run;
  }

  #rejectIfClosed(): void {
    if (this.#closed) throw new StoreClosedError();
  }
}

/** The memory store counts jobs but has no commits to measure. */
function metricsOf(totals: Totals, droppedRequestIds: DroppedRequestIds | undefined): StoreMetrics {
  const all = { ...totals, commits: 0, bytesWritten: 0 };
  return {
    stepMs: 10_000,
    syncLatency: [],
    commits: [],
    totals: all,
    engineStallMsMax: 0,
    ...(droppedRequestIds && { droppedRequestIds }),
  };
}

function storageOf(storeId: string, recovery: RecoveryReport): StorageReport {
  return { kind: 'memory', location: 'memory', storeId, segments: [], bytes: 0, durableSeq: '0', recovery };
}
