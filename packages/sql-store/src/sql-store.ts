import { hostname } from 'node:os';
import {
  type AckItem,
  type AckOptions,
  type ActionOrigin,
  type ActionOutcome,
  type ClaimRequest,
  type Commit,
  type CommitOptions,
  type CommitResult,
  type DeadGroupFilter,
  type DeadGroupPage,
  type DeadGroupQuery,
  type Enqueued,
  type EntryPage,
  type EntryQuery,
  type EventsRequest,
  type ExtendItem,
  type FailItem,
  type GroupPage,
  type GroupsRequest,
  InvalidArgumentError,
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
  type ReleaseItem,
  type Retention,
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
import {
  type BackgroundTasks,
  COMMON_CAPABILITIES,
  checkCommitInTransaction,
  checkEndWait,
  checkedActor,
  checkedClaim,
  checkedClone,
  checkedCommit,
  checkedDeadGroupFilter,
  checkedDeadGroupQuery,
  checkedEnding,
  checkedEntryQuery,
  checkedEvents,
  checkedFilter,
  checkedGroupsRequest,
  checkedJobIds,
  checkedKeyLookup,
  checkedLimitScope,
  checkedLimitScopes,
  checkedPage,
  checkedPause,
  checkedPlanned,
  checkedPriority,
  checkedQueueNames,
  checkedRequestId,
  checkedRunAt,
  checkedSelection,
  checkedTarget,
  checkInteger,
  checkNamespace,
  isClaimAbandoned,
  jobsOfCommit,
  publishFailures,
  releaseHeldCalls,
  requestFingerprint,
  STORE_LIMITS,
  type ThreadRenewal,
} from '@holdfast/contract/internal';
import type { Action } from './actions/action-runner.js';
import type { JobIdentity } from './caller-calls.js';
import { reasonOf } from './connection/call-failure.js';
import { checkSeal, SealWatch } from './connection/seal-watch.js';
import { checkedCommitJobs, checkedJobs } from './enqueue/new-jobs.js';
import type { SettleCall } from './leases/settlement.js';
import type { SqlStoreParts } from './store-parts.js';
import { StoreRuntime } from './store-runtime.js';

const CUSTOM_CONNECTION =
  'A thread would renew the leases if the store had a connectionString, or a pool without a wrapper, custom client or stream.';

/** A `JobStore` in an SQL database. It validates calls and delegates them to `StoreRuntime`. */
export class SqlStore<Transaction> implements JobStore<Transaction> {
  readonly capabilities: StoreCapabilities;
  /** @internal */
  readonly backgroundTasks: BackgroundTasks;
  /** Present in the view of a store that a move has sealed. @internal */
  readonly sealNotice: string | undefined;
  readonly #seal: SealWatch;
  readonly #runtime: StoreRuntime<Transaction>;
  readonly #threadRenewal: SqlStoreParts<Transaction>['threadRenewal'];
  /** Calls in flight. */
  readonly #calls = new Set<Promise<unknown>>();
  #closing: Promise<void> | undefined;

  /** Called by the dialect packages. Applications use `openPostgresStore` or `openMysqlStore`. */
  static async begin<Transaction>(parts: SqlStoreParts<Transaction>): Promise<SqlStore<Transaction>> {
    const sealNotice = await checkSeal(parts);
    return new SqlStore(parts, await StoreRuntime.begin(parts), sealNotice);
  }

  private constructor(
    { kind, database, location, threadRenewal, isView }: SqlStoreParts<Transaction>,
    runtime: StoreRuntime<Transaction>,
    sealNotice: string | undefined,
  ) {
    this.capabilities = { kind, ...COMMON_CAPABILITIES };
    this.#runtime = runtime;
    this.sealNotice = sealNotice;
    this.#seal = new SealWatch(database, location);
    this.#threadRenewal = threadRenewal;
    this.backgroundTasks = runtime.condition.tasks;
    if (!isView) publishFailures(this, `${hostname()}:${process.pid}`);
  }

  async enqueue(jobs: readonly NewJob[], options?: StoreEnqueueOptions<Transaction>): Promise<Enqueued[]> {
    this.#requireOpen();
    const id = checkedRequestId(options);
    const checked = checkedJobs(jobs);
    const request = id === undefined ? undefined : { id, fingerprint: requestFingerprint(jobs, options?.asPassed) };
    const transaction = options?.transaction;
    return this.#call(() =>
      transaction === undefined
        ? this.#runtime.enqueue(checked, request)
        : this.#runtime.callers.enqueue(transaction, checked, request),
    );
  }

  async claim(request: ClaimRequest): Promise<LeasedJob[]> {
    this.#requireOpen();
    const checked = checkedClaim(request);
    const { signal } = request;
    if (signal?.aborted) return [];
    this.#runtime.workers.claimed(checked);
    const { wakeUps } = this.#runtime.waiting;
    const jobs = await this.#call(() => this.#runtime.take(checked));
    if (isClaimAbandoned(signal)) {
      await this.#call(() => this.#runtime.handBack(jobs));
      return [];
    }
    if (jobs.length > 0) this.#runtime.waiting.found(checked);
    if (jobs.length > 0 || checked.waitMs === 0 || signal?.aborted || this.#closing !== undefined) return jobs;
    const found = await this.#runtime.waiting.wait(checked, signal, wakeUps);
    if (found.length > 0) this.#runtime.workers.seen(checked.worker);
    return found;
  }

  async ack(items: readonly AckItem[], options?: AckOptions<Transaction>): Promise<SettleResult[]> {
    const transaction = options?.transaction;
    if (transaction === undefined) return this.#settle(() => this.#runtime.checks.ack(items));
    this.#requireOpen();
    const call = this.#runtime.checks.ack(items);
    return this.#call(() => this.#runtime.callers.ack(transaction, call));
  }

  async fail(items: readonly FailItem[]): Promise<SettleResult[]> {
    return this.#settle(() => this.#runtime.checks.fail(items));
  }

  async release(items: readonly ReleaseItem[]): Promise<SettleResult[]> {
    return this.#settle(() => this.#runtime.checks.release(items));
  }

  async extend(items: readonly ExtendItem[]): Promise<SettleResult[]> {
    return this.#settle(() => this.#runtime.checks.extend(items));
  }

  async note(items: readonly NoteItem[]): Promise<SettleResult[]> {
    this.#requireOpen();
    const call = this.#runtime.noteCall(items);
    return this.#call(() => this.#runtime.note(call));
  }

  onLeasesCancelled(listener: (leases: readonly LeaseRef[]) => void): () => void {
    this.#requireOpen();
    return this.#runtime.onLeasesCancelled(listener);
  }

  async redrive(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'redrive' }), selection, by);
  }

  async cancel(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'cancel' }), selection, by);
  }

  async remove(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'remove' }), selection, by);
  }

  async runNow(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'runNow' }), selection, by);
  }

  async reschedule(selection: Selection, runAtMs: number, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'reschedule', runAtMs: checkedRunAt(runAtMs) }), selection, by);
  }

  async reprioritise(selection: Selection, priority: number, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'reprioritise', priority: checkedPriority(priority) }), selection, by);
  }

  async transfer(selection: Selection, queue: string, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'transfer', queue: checkedTarget(queue) }), selection, by);
  }

  async endJobs(jobs: NamedJobs, ending: JobEnding, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#action(() => ({ kind: 'end', ending: checkedEnding(jobs, ending) }), jobs, by);
  }

  async clone(id: JobId, by: ActionOrigin, changes?: { readonly payload?: Payload }): Promise<Enqueued | undefined> {
    const checked = checkedClone(id, by, changes?.payload);
    return this.#read(() => this.#runtime.clone(checked));
  }

  async pause(queue: string, by: ActionOrigin, options?: PauseOptions): Promise<QueuePause> {
    const checked = checkedPause(queue, by, options);
    return this.#read(() => this.#runtime.pause(checked));
  }

  async resume(queue: string, by: ActionOrigin): Promise<boolean> {
    const checked = checkedPause(queue, by);
    return this.#read(() => this.#runtime.resume(checked));
  }

  async queues(names?: readonly string[]): Promise<QueueSummary[]> {
    this.#requireOpen();
    const wanted = checkedQueueNames(names);
    return this.#call(() => this.#runtime.reader.queues(wanted));
  }

  async job(id: JobId): Promise<JobDetail | undefined> {
    this.#requireOpen();
    if (typeof id !== 'string') throw new InvalidArgumentError('id', id, 'a job id');
    return this.#call(() => this.#runtime.reader.job(id));
  }

  async jobDetails(ids: readonly JobId[]): Promise<(JobDetail | undefined)[]> {
    const checked = checkedJobIds('ids', ids);
    return this.#read(() => this.#runtime.reader.jobDetails(checked));
  }

  async lastAttempts(ids: readonly JobId[]): Promise<LastAttempt[]> {
    const checked = checkedJobIds('ids', ids);
    return this.#read(() => this.#runtime.reader.lastAttempts(checked));
  }

  async jobNames(filter: Pick<JobFilter, 'queue'>): Promise<string[]> {
    const checked = checkedFilter(filter);
    return this.#read(() => this.#runtime.reader.jobNames(checked));
  }

  async waitForEnd(queue: string, id: JobId, signal?: AbortSignal): Promise<JobEnd> {
    this.#requireOpen();
    checkEndWait(queue, id, signal);
    return this.#runtime.waitForEnd(queue, id, signal);
  }

  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    this.#requireOpen();
    const [wanted, checked] = [checkedFilter(filter), checkedPage(page)];
    return this.#call(() => this.#runtime.reader.browse(wanted, checked));
  }

  async deadGroups(filter: DeadGroupFilter, page: PageRequest): Promise<DeadGroupPage> {
    this.#requireOpen();
    const [wanted, checked] = [checkedDeadGroupFilter(filter), checkedPage(page)];
    return this.#call(() => this.#runtime.deadGroups({ ...wanted, ...checked }));
  }

  async findDeadGroups(query: DeadGroupQuery): Promise<DeadGroupPage> {
    this.#requireOpen();
    const checked = checkedDeadGroupQuery(query);
    return this.#call(() => this.#runtime.deadGroups(checked));
  }

  async plan(jobs: PlanRequest, options: { readonly scanMax?: number } = {}): Promise<SelectionPlan> {
    this.#requireOpen();
    const planned = checkedPlanned(jobs);
    return this.#call(() => this.#runtime.planner.plan(planned, options.scanMax));
  }

  async maxPlanAgeMs(): Promise<number> {
    return this.#read(() => this.#runtime.planner.maxAgeMs());
  }

  async workers(): Promise<WorkerSummary[]> {
    return this.#read(() => this.#runtime.workers.list());
  }

  async leases(limit: number): Promise<LeaseRow[]> {
    this.#requireOpen();
    checkInteger('limit', limit, 1, STORE_LIMITS.settleItemsMax);
    return this.#call(() => this.#runtime.reader.leases(limit));
  }

  async retentionInForce(): Promise<Retention> {
    return this.#read(() => this.#runtime.retention.current());
  }

  async leaseExpiries(): Promise<LeaseExpiry[]> {
    return this.#read(() => this.#runtime.reader.leaseExpiries());
  }

  events(request: EventsRequest = {}): AsyncIterable<StoreEvent> {
    this.#requireOpen();
    return this.#runtime.events.listen(checkedEvents(request), request.signal);
  }

  async entries(query: EntryQuery): Promise<EntryPage> {
    const checked = checkedEntryQuery(query);
    return this.#read(() => this.#runtime.entryReads.read(checked));
  }

  async commit(change: Commit, options?: CommitOptions<Transaction>): Promise<CommitResult> {
    this.#requireOpen();
    const checked = checkedCommit(change);
    const jobs = checkedCommitJobs(jobsOfCommit(checked));
    const transaction = options?.transaction;
    if (transaction === undefined) return this.#call(() => this.#runtime.entryWriter.commit(checked, jobs));
    checkCommitInTransaction(checked);
    return this.#call(() => this.#runtime.callers.commit(transaction, checked, jobs));
  }

  async jobInTransaction(id: JobId, transaction: Transaction): Promise<JobIdentity | undefined> {
    return this.#read(() => this.#runtime.callers.job(transaction, id));
  }

  async keyHolder(queue: string, key: string): Promise<JobId | undefined> {
    checkedKeyLookup(queue, key);
    return this.#read(() => this.#runtime.reader.keyHolder(queue, key));
  }

  async jobStates(ids: readonly JobId[]): Promise<(JobState | 'missing')[]> {
    const checked = checkedJobIds('ids', ids);
    return this.#read(() => this.#runtime.reader.jobStates(checked));
  }

  onEntriesChanged(namespace: string, listener: () => void): () => void {
    this.#requireOpen();
    checkNamespace('namespace', namespace);
    return this.#runtime.entryWatch.listen(namespace, listener);
  }

  async limitUsage(scopes: readonly LimitScope[]): Promise<UsageReport> {
    return this.#read(() => this.#runtime.limits.reader.usage(checkedLimitScopes(scopes)));
  }

  async groups(request: GroupsRequest): Promise<GroupPage> {
    return this.#read(() => this.#runtime.limits.reader.groups(checkedGroupsRequest(request)));
  }

  async clearHold(scope: LimitScope): Promise<boolean> {
    return this.#read(() => this.#runtime.limits.clearHold(checkedLimitScope('scope', scope)));
  }

  async metrics(): Promise<StoreMetrics> {
    return this.#read(() => this.#runtime.reports.metrics());
  }

  async storage(): Promise<StorageReport> {
    return this.#read(() => this.#runtime.reports.storage());
  }

  health(): StoreHealth {
    return this.backgroundTasks.addTo(this.#seal.addTo(this.#runtime.condition.health()));
  }

  /** Never throws. @internal */
  threadRenewal(): ThreadRenewal | undefined {
    if (this.#closing !== undefined) return undefined;
    try {
      return this.#threadRenewal?.() ?? { problem: CUSTOM_CONNECTION };
    } catch (error) {
      // For example, a certificate file is missing.
      return { problem: `No thread can connect to renew the leases (${reasonOf(error)}).` };
    }
  }

  async close(): Promise<void> {
    releaseHeldCalls(this);
    this.#seal.stop();
    this.#closing ??= this.#runtime.close(async () => {
      // One call can start another: an aborted claim releases its jobs.
      while (this.#calls.size > 0) await Promise.allSettled(this.#calls);
    });
    await this.#closing;
  }

  /** Simulates a crash by dropping the connections without unregistering. For tests. @internal */
  async abandon(): Promise<void> {
    this.#closing ??= this.#runtime.abandon();
    await this.#closing;
  }

  /** Runs one sweep, turns automatic ones off, and returns the time until the next is due. For tests. @internal */
  sweepNow(): Promise<number> {
    return this.#runtime.sweepManually();
  }

  #read<Result>(read: () => Promise<Result>): Promise<Result> {
    this.#requireOpen();
    return this.#call(read);
  }

  #settle(check: () => SettleCall): Promise<SettleResult[]> {
    this.#requireOpen();
    const call = check();
    return this.#call(() => this.#runtime.settle(call));
  }

  #action(action: () => Action, selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    this.#requireOpen();
    const [checked, origin, what] = [checkedSelection(selection), checkedActor(by), action()];
    return this.#call(() => this.#runtime.actions.apply(what, checked, origin));
  }

  async #call<Result>(call: () => Promise<Result>): Promise<Result> {
    const { ready } = this.#runtime.events;
    const called = ready === undefined ? call() : ready.then(call);
    this.#calls.add(called);
    try {
      return await called;
    } catch (error) {
      throw this.#seal.classify(error);
    } finally {
      this.#calls.delete(called);
    }
  }

  #requireOpen(): void {
    if (this.#closing !== undefined) throw new StoreClosedError();
  }
}
