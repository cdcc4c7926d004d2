import {
  type AckItem,
  type AckOptions,
  type ActionOrigin,
  type ActionOutcome,
  type BackupHealth,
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
  type EntryReadOptions,
  type EventsRequest,
  type ExtendItem,
  type FailItem,
  type GroupPage,
  type GroupsRequest,
  type HistogramSeries,
  type HistogramsRequest,
  type JobDetail,
  type JobEnd,
  type JobEnding,
  type JobFilter,
  type JobId,
  type JobRow,
  type JobState,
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
  type SnapshotReport,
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
  BackgroundTasks,
  COMMON_CAPABILITIES,
  checkEndWait,
  checkedDeadGroupQuery,
  checkedEvents,
  checkedFilter,
  checkedJobIds,
  checkedPage,
  checkedPlanned,
  checkedQueueNames,
  checkedRequestId,
  droppedIdsWarner,
  emitDroppedIdsWarning,
  Listeners,
  rejectTransaction,
  releaseHeldCalls,
  type ThreadRenewal,
} from '@holdfast/contract/internal';
import { listenForAbort } from '../../runtime/abort-listener.js';
import type { CompactionResult } from '../engine/engine-calls.js';
import { formatId } from '../identity.js';
import { unpackQueues } from '../protocol/queue-columns.js';
import { type CallName, QUEUES_PER_CALL } from '../protocol/store-calls.js';
import { EnqueueBacklog } from './batching/enqueue-backlog.js';
import { EnqueueBatching } from './batching/enqueue-batching.js';
import { type IdentifiedRequest, MergedCalls } from './batching/merged-calls.js';
import {
  AckBatching,
  ExtendBatching,
  FailBatching,
  NoteBatching,
  ReleaseBatching,
} from './batching/settle-batching.js';
import { ClaimCalls } from './claim-calls.js';
import { CommitCalls } from './commit-calls.js';
import { directoryPath } from './directory-path.js';
import { EngineConnection, type EngineConnectionOptions, pendingCall } from './engine-connection.js';
import type { LogStore } from './log-store.js';
import { warnOfManyNames } from './many-names-warning.js';
import { Searches } from './queries/searches.js';
import { StoreEvents } from './store-events.js';
import type { HealthListener } from './supervisor/health-report.js';

interface LogStoreClientOptions extends EngineConnectionOptions {
  readonly beforeSnapshot?: (target: string) => void;
  readonly fileSystemWarning?: string | undefined;
}

/** Every call needs a public method of the same name, except these, which other methods send. */
type PublicCalls = Record<Exclude<CallName, 'act' | 'namedQueues'>, unknown>;

/** The application's side of a log store. Each method sends one or more of the calls in `STORE_CALLS` to the engine. */
export class LogStoreClient implements LogStore, PublicCalls {
  readonly capabilities: StoreCapabilities = { kind: 'log', ...COMMON_CAPABILITIES, hasOwnThread: true };
  readonly backgroundTasks = new BackgroundTasks(() => this.#engine.supervisor.health.now);
  backup: { readonly health: BackupHealth; close(): Promise<void> } | undefined;
  readonly #engine: EngineConnection;
  readonly #enqueues: MergedCalls<'enqueue', NewJob, Enqueued>;
  readonly #warnings = new Listeners<string>();
  readonly #acks: MergedCalls<'ack', AckItem, SettleResult>;
  readonly #fails: MergedCalls<'fail', FailItem, SettleResult>;
  readonly #releases: MergedCalls<'release', ReleaseItem, SettleResult>;
  readonly #extends: MergedCalls<'extend', ExtendItem, SettleResult>;
  readonly #notes: MergedCalls<'note', NoteItem, SettleResult>;
  readonly #searches: Searches;
  readonly #claims: ClaimCalls;
  readonly #commits: CommitCalls;
  readonly #beforeSnapshot: LogStoreClientOptions['beforeSnapshot'];
  readonly #fileSystemWarning: string | undefined;

  /** Resolves when the engine has replayed its log and is ready. */
  static async open(options: LogStoreClientOptions): Promise<LogStoreClient> {
    const client = new LogStoreClient(options);
    await client.#engine.supervisor.open();
    return client;
  }

  private constructor(options: LogStoreClientOptions) {
    const engine = new EngineConnection(options);
    const { calls } = engine;
    const storeTag = () => engine.storeTag;
    this.#engine = engine;
    engine.problems.add((line) => this.backgroundTasks.logger.error(line));
    this.#beforeSnapshot = options.beforeSnapshot;
    this.#fileSystemWarning = options.fileSystemWarning;
    // Batches are sent in this order, so calls that extend or end a lease precede everything that may be slow.
    this.#extends = new MergedCalls(calls, 'extend', new ExtendBatching(storeTag));
    // Notes must arrive before their leases end.
    this.#notes = new MergedCalls(calls, 'note', new NoteBatching(storeTag));
    this.#acks = new MergedCalls(calls, 'ack', new AckBatching(storeTag));
    this.#fails = new MergedCalls(calls, 'fail', new FailBatching(storeTag));
    this.#releases = new MergedCalls(calls, 'release', new ReleaseBatching(storeTag));
    const warn = droppedIdsWarner((message) =>
      this.#warnings.size === 0 ? emitDroppedIdsWarning(message) : this.#warnings.emit(message),
    );
    warnOfManyNames(engine.manyNames, this.#warnings);
    this.#enqueues = new MergedCalls(calls, 'enqueue', new EnqueueBatching(engine, warn), new EnqueueBacklog());
    this.#claims = new ClaimCalls(engine, options.clock, this.#extends, this.#releases);
    this.#commits = new CommitCalls(engine);
    this.#searches = new Searches(engine, options.clock);
  }

  enqueue(jobs: readonly NewJob[], options?: StoreEnqueueOptions): Promise<Enqueued[]> {
    return options === undefined ? this.#merge(this.#enqueues, jobs) : this.#enqueueWith(jobs, options);
  }

  ack(items: readonly AckItem[], options?: AckOptions): Promise<SettleResult[]> {
    return options === undefined ? this.#merge(this.#acks, items) : this.#ackWith(items, options);
  }

  fail(items: readonly FailItem[]): Promise<SettleResult[]> {
    return this.#merge(this.#fails, items);
  }

  release(items: readonly ReleaseItem[]): Promise<SettleResult[]> {
    return this.#merge(this.#releases, items);
  }

  extend(items: readonly ExtendItem[]): Promise<SettleResult[]> {
    return this.#merge(this.#extends, items);
  }

  note(items: readonly NoteItem[]): Promise<SettleResult[]> {
    return this.#merge(this.#notes, items);
  }

  claim(request: ClaimRequest): Promise<LeasedJob[]> {
    return this.#claims.claim(request);
  }

  commit(change: Commit, options?: CommitOptions): Promise<CommitResult> {
    return this.#commits.commit(change, options);
  }

  async entries(query: EntryQuery, options?: EntryReadOptions): Promise<EntryPage> {
    return this.#engine.call('entries', query, options?.allowUnsynced === true);
  }

  onEntriesChanged(namespace: string, listener: () => void): () => void {
    return this.#engine.changedEntries.add(namespace, listener);
  }

  async jobStates(ids: readonly JobId[]): Promise<(JobState | 'missing')[]> {
    return this.#engine.call('jobStates', ids);
  }

  async queues(names?: readonly string[]): Promise<QueueSummary[]> {
    const wanted = checkedQueueNames(names);
    return wanted === undefined ? allQueues(this.#engine) : namedQueues(this.#engine, wanted);
  }

  async job(id: string): Promise<JobDetail | undefined> {
    return this.#engine.call('job', id);
  }

  async keyHolder(queue: string, key: string): Promise<JobId | undefined> {
    return this.#engine.call('keyHolder', queue, key);
  }

  async waitForEnd(queue: string, id: JobId, signal?: AbortSignal): Promise<JobEnd> {
    checkEndWait(queue, id, signal);
    this.#engine.assertAvailable();
    const { calls } = this.#engine;
    return new Promise((resolve, reject) => {
      const pending = pendingCall('waitForEnd', (error, end) => {
        stopListening();
        if (error === undefined) resolve(end);
        else reject(error);
      });
      // Sent before the merged calls, because a quick handler acks in the same turn in which the wait begins.
      const call = calls.sendFirst('waitForEnd', [{ queue, id }], pending);
      const stopListening = listenForAbort(signal, () => {
        calls.cancel(call);
        reject(signal?.reason);
      });
    });
  }

  async lastAttempts(ids: readonly JobId[]): Promise<LastAttempt[]> {
    return this.#searches.lastAttempts(checkedJobIds('ids', ids));
  }

  async jobNames(filter: Pick<JobFilter, 'queue'>): Promise<string[]> {
    return this.#searches.jobNames(checkedFilter(filter));
  }

  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    return this.#searches.page(checkedFilter(filter), checkedPage(page));
  }

  async deadGroups(filter: DeadGroupFilter, page: PageRequest): Promise<DeadGroupPage> {
    return this.#engine.call('deadGroups', filter, page);
  }

  async findDeadGroups(query: DeadGroupQuery): Promise<DeadGroupPage> {
    return this.#engine.call('findDeadGroups', checkedDeadGroupQuery(query));
  }

  async plan(jobs: PlanRequest, options: { readonly scanMax?: number } = {}): Promise<SelectionPlan> {
    return this.#searches.plan(checkedPlanned(jobs), options.scanMax);
  }

  async workers(): Promise<WorkerSummary[]> {
    return this.#engine.call('workers');
  }

  async redrive(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'redrive' }, selection, by);
  }

  async cancel(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'cancel' }, selection, by);
  }

  onLeasesCancelled(listener: (leases: readonly LeaseRef[]) => void): () => void {
    return this.#engine.cancelledLeases.add(listener);
  }

  async remove(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'remove' }, selection, by);
  }

  async runNow(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'runNow' }, selection, by);
  }

  async reschedule(selection: Selection, runAtMs: number, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'reschedule', runAtMs }, selection, by);
  }

  async reprioritise(selection: Selection, priority: number, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'reprioritise', priority }, selection, by);
  }

  async transfer(selection: Selection, queue: string, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'transfer', queue }, selection, by);
  }

  async endJobs(jobs: NamedJobs, ending: JobEnding, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#engine.call('act', { kind: 'end', ending }, jobs, by);
  }

  async clone(id: JobId, by: ActionOrigin, changes?: { readonly payload?: Payload }): Promise<Enqueued | undefined> {
    const cloned = await this.#engine.call('clone', { id, by, payload: changes?.payload });
    return cloned.id === undefined
      ? undefined
      : { id: formatId(this.#engine.storeTag, cloned.id), state: 'ready', outcome: 'created' };
  }

  async pause(queue: string, by: ActionOrigin, { forMs }: PauseOptions = {}): Promise<QueuePause> {
    return this.#engine.call('pause', { queue, by, forMs });
  }

  async resume(queue: string, by: ActionOrigin): Promise<boolean> {
    return this.#engine.call('resume', { queue, by });
  }

  async limitUsage(scopes: readonly LimitScope[]): Promise<UsageReport> {
    return this.#engine.call('limitUsage', scopes);
  }

  async groups(request: GroupsRequest): Promise<GroupPage> {
    return this.#engine.call('groups', request);
  }

  async clearHold(scope: LimitScope): Promise<boolean> {
    return this.#engine.call('clearHold', scope);
  }

  async leases(limit: number): Promise<LeaseRow[]> {
    return this.#engine.call('leases', limit);
  }

  async retentionInForce(): Promise<Retention> {
    return this.#engine.call('retentionInForce');
  }

  async leaseExpiries(): Promise<LeaseExpiry[]> {
    return this.#engine.call('leaseExpiries');
  }

  events(request: EventsRequest = {}): AsyncIterable<StoreEvent> {
    const checked = checkedEvents(request);
    this.#engine.assertAvailable();
    return new StoreEvents(checked, request.signal, (args, settled) => {
      const rejection = this.#engine.supervisor.rejection();
      if (rejection !== undefined) {
        settled(rejection, undefined);
        return () => {};
      }
      // Sent before the merged calls, because the subscription includes the events that they cause.
      const call = this.#engine.calls.sendFirst('events', [args], pendingCall('events', settled));
      return () => this.#engine.calls.cancel(call);
    });
  }

  async metrics(): Promise<StoreMetrics> {
    return this.#engine.call('metrics');
  }

  async histograms(request: HistogramsRequest): Promise<HistogramSeries> {
    return this.#engine.call('histograms', request);
  }

  async storage(): Promise<StorageReport> {
    return this.#engine.call('storage');
  }

  async snapshot(directory: string | URL): Promise<SnapshotReport> {
    const target = directoryPath(directory);
    this.#beforeSnapshot?.(target);
    return this.#engine.call('snapshot', target);
  }

  async compact(): Promise<CompactionResult> {
    return compactLog(this.#engine);
  }

  health(): StoreHealth {
    return {
      ...this.backgroundTasks.addTo(this.#engine.supervisor.health.now),
      ...(this.#fileSystemWarning !== undefined && { warnings: [this.#fileSystemWarning] }),
      ...(this.backup && { backup: this.backup.health }),
    };
  }

  onHealthChange(listener: HealthListener): () => void {
    return this.#engine.supervisor.health.onChange(listener);
  }

  onWarning(listener: (message: string) => void): () => void {
    return this.#warnings.add(listener);
  }

  threadRenewal(): ThreadRenewal | undefined {
    return this.#engine.threadRenewal;
  }

  close(): Promise<void> {
    releaseHeldCalls(this);
    const closed = this.#engine.supervisor.close();
    return this.backup === undefined ? closed : closed.finally(() => this.backup?.close());
  }

  #merge<Name extends CallName<'custom'>, Item, Result>(
    calls: MergedCalls<Name, Item, Result>,
    items: readonly Item[],
    request?: IdentifiedRequest,
  ): Promise<Result[]> {
    const rejection = this.#engine.supervisor.rejection();
    return rejection === undefined ? calls.add(items, request) : Promise.reject(rejection);
  }

  /** Not an async function, which would add a promise to every call. */
  #enqueueWith(jobs: readonly NewJob[], options: StoreEnqueueOptions): Promise<Enqueued[]> {
    try {
      const id = checkedRequestId(options);
      rejectTransaction('enqueue', options);
      return this.#merge(this.#enqueues, jobs, id === undefined ? undefined : { id, asPassed: options.asPassed });
    } catch (error) {
      return Promise.reject(error);
    }
  }

  async #ackWith(items: readonly AckItem[], options: AckOptions): Promise<SettleResult[]> {
    rejectTransaction('ack', options);
    return this.#merge(this.#acks, items);
  }
}

async function compactLog(engine: EngineConnection): Promise<CompactionResult> {
  const result = await engine.call('compact');
  // Closing a store cancels its waiting calls, which then have no result.
  if (result === undefined) throw new StoreClosedError();
  return result;
}

/** Lists all queues, sorted by name. */
async function allQueues(engine: EngineConnection): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  for (;;) {
    const part = await engine.call('queues', queues.at(-1)?.name ?? '', QUEUES_PER_CALL);
    for (const queue of unpackQueues(part)) queues.push(queue);
    if (part.queues.length < QUEUES_PER_CALL) return queues;
  }
}

/** Lists the named queues that exist, in the given order. */
async function namedQueues(engine: EngineConnection, names: readonly string[]): Promise<QueueSummary[]> {
  const queues: QueueSummary[] = [];
  let from = 0;
  do {
    // Make the call even with no names, so that a closed store rejects it.
    const part = await engine.call('namedQueues', names.slice(from, from + QUEUES_PER_CALL));
    for (const queue of unpackQueues(part)) queues.push(queue);
    from += QUEUES_PER_CALL;
  } while (from < names.length);
  return queues;
}
