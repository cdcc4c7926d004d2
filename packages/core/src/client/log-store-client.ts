import {
  type AckItem,
  type AckOptions,
  type ActionOrigin,
  type ActionOutcome,
  type CallOutcome,
  type ClaimRequest,
  type Clock,
  type DeadGroupFilter,
  type DeadGroupPage,
  type Enqueued,
  type EnqueueOptions,
  type EventsRequest,
  type ExtendItem,
  type FailItem,
  type HistogramSeries,
  type HistogramsRequest,
  type HoldfastError,
  InvalidArgumentError,
  type JobDetail,
  type JobEnd,
  type JobFilter,
  type JobId,
  type JobRow,
  type LeasedJob,
  type LeaseExpiry,
  type LeaseRef,
  type LeaseRow,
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
  type Selection,
  type SelectionPlan,
  type SettleResult,
  type SnapshotReport,
  type StorageReport,
  type StoreEvent,
  type StoreHealth,
  type StoreMetrics,
  type WorkerSummary,
} from '@holdfast/contract';
import {
  checkEndWait,
  checkedActor,
  checkedClaim,
  checkedClone,
  checkedDeadGroupFilter,
  checkedEvents,
  checkedFilter,
  checkedHistograms,
  checkedPage,
  checkedPause,
  checkedPlanned,
  checkedPriority,
  checkedQueueNames,
  checkedRequestId,
  checkedSelection,
  checkedTarget,
  checkInteger,
  type EventsPage,
  Listeners,
  rejectTransaction,
} from '@holdfast/contract/rules';
import type { JobAction } from '../engine/engine-calls.js';
import { formatId } from '../identity.js';
import { LIMITS } from '../limits.js';
import { readClaimed } from '../protocol/claimed-batch.js';
import { readLeases } from '../protocol/lease-columns.js';
import type { CallNames } from '../protocol/messages.js';
import type { ClaimedBatch, EngineGreeting, EngineNotice, StoreCalls } from '../protocol/store-messages.js';
import { listenForAbort } from './abort-listener.js';
import { EnqueueBacklog } from './batching/enqueue-backlog.js';
import { EnqueueBatching } from './batching/enqueue-batching.js';
import { IdempotentEnqueues } from './batching/idempotent-enqueues.js';
import { MergedCalls } from './batching/merged-calls.js';
import {
  AckBatching,
  ExtendBatching,
  FailBatching,
  NoteBatching,
  ReleaseBatching,
} from './batching/settle-batching.js';
import { directoryPath } from './directory-path.js';
import { waitForEnd } from './end-wait.js';
import { LOG_CAPABILITIES } from './log-capabilities.js';
import type { LogStore } from './log-store.js';
import { type AfterOverdueWork, type PendingCall, PortClient } from './port-client.js';
import { type AskForQueues, allQueues, namedQueues } from './queries/list-queues.js';
import { Searches } from './queries/searches.js';
import { StoreEvents } from './store-events.js';
import type { EngineProcess } from './supervisor/engine-process.js';
import { EngineSupervisor } from './supervisor/engine-supervisor.js';
import type { HealthListener } from './supervisor/health-report.js';

export interface LogStoreClientOptions {
  /** @param previousStoreTag Set when reopening. The engine must open the store with this tag, or fail. */
  startEngine(previousStoreTag: string | undefined): EngineProcess;
  readonly clock: Clock;
  readonly afterOverdueWork: AfterOverdueWork;
  /** The directory, for error messages. */
  readonly location: string;
  readonly openTimeoutMs: number;
}

/** Estimated bytes of a small claimed job, including its lease. */
const CLAIMED_JOB_WEIGHT = 512;

/** A claim result may be delayed by a sixth of the lease. The worker extends after another third, which leaves half. */
const LATE_DIVISOR = 6;

/** The application's side of a log store. Each method sends one or more of the calls in `STORE_CALLS` to the engine. */
export class LogStoreClient implements LogStore {
  readonly capabilities = { ...LOG_CAPABILITIES };
  readonly #calls: PortClient<StoreCalls>;
  readonly #supervisor: EngineSupervisor<StoreCalls>;
  readonly #enqueues: MergedCalls<StoreCalls, 'enqueue', NewJob, Enqueued>;
  readonly #repeatable: IdempotentEnqueues;
  readonly #acks: MergedCalls<StoreCalls, 'ack', AckItem, SettleResult>;
  readonly #fails: MergedCalls<StoreCalls, 'fail', FailItem, SettleResult>;
  readonly #releases: MergedCalls<StoreCalls, 'release', ReleaseItem, SettleResult>;
  readonly #extends: MergedCalls<StoreCalls, 'extend', ExtendItem, SettleResult>;
  readonly #notes: MergedCalls<StoreCalls, 'note', NoteItem, SettleResult>;
  readonly #cancelled = new Listeners<readonly LeaseRef[]>();
  readonly #searches: Searches;
  readonly #clock: Clock;
  #storeTag = '';

  /** Resolves when the engine has replayed its log and is ready. */
  static async open(options: LogStoreClientOptions): Promise<LogStoreClient> {
    const client = new LogStoreClient(options);
    await client.#supervisor.open();
    return client;
  }

  private constructor(options: LogStoreClientOptions) {
    const storeTag = () => this.#storeTag;
    this.#clock = options.clock;
    this.#calls = new PortClient(options.afterOverdueWork, (busy) => this.#supervisor.setBusy(busy));
    // Batches are sent in this order, so calls that extend or end a lease precede everything that may be slow.
    this.#extends = new MergedCalls(this.#calls, 'extend', new ExtendBatching(storeTag));
    // Notes must arrive before their leases end.
    this.#notes = new MergedCalls(this.#calls, 'note', new NoteBatching(storeTag));
    this.#acks = new MergedCalls(this.#calls, 'ack', new AckBatching(storeTag));
    this.#fails = new MergedCalls(this.#calls, 'fail', new FailBatching(storeTag));
    this.#releases = new MergedCalls(this.#calls, 'release', new ReleaseBatching(storeTag));
    const backlog = new EnqueueBacklog();
    this.#enqueues = new MergedCalls(this.#calls, 'enqueue', new EnqueueBatching(storeTag), backlog);
    this.#repeatable = new IdempotentEnqueues(this.#calls, this.#enqueues, backlog, storeTag);
    this.#searches = new Searches((name, args) => this.#request(name, args), options.clock);
    this.#supervisor = new EngineSupervisor<StoreCalls>({
      ...options,
      startEngine: () => options.startEngine(this.#storeTag === '' ? undefined : this.#storeTag),
      calls: this.#calls,
      onOpened: (greeting) => {
        this.#storeTag = (greeting as EngineGreeting).storeTag;
      },
      readNotice: (notice) => this.#readNotice(notice as EngineNotice),
      requestClose: async () => {
        await this.#request('close', undefined, 'unknown');
      },
    });
  }

  enqueue(jobs: readonly NewJob[], options?: EnqueueOptions): Promise<Enqueued[]> {
    return options === undefined ? this.#merge(this.#enqueues, jobs) : this.#enqueueOnce(jobs, options);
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

  async claim(request: ClaimRequest): Promise<LeasedJob[]> {
    this.#assertAvailable();
    const args = checkedClaim(request);
    const { signal } = request;
    if (signal?.aborted) return [];
    let stopListening: (() => void) | undefined;
    const result = new Promise<LeasedJob[]>((resolve, reject) => {
      const pending: PendingCall = {
        outcomeWhenLost: 'unknown',
        settled: (error, batch: ClaimedBatch | undefined) =>
          error === undefined ? resolve(this.#receive(batch, args.leaseMs)) : reject(error),
      };
      const call = this.#calls.send('claim', args, pending, args.limit * CLAIMED_JOB_WEIGHT);
      stopListening = listenForAbort(signal, () => {
        if (this.#calls.cancel(call)) resolve([]);
      });
    });
    try {
      const jobs = await result;
      return signal?.aborted ? await this.#handBack(jobs) : jobs;
    } finally {
      stopListening?.();
    }
  }

  async queues(names?: readonly string[]): Promise<QueueSummary[]> {
    const wanted = checkedQueueNames(names);
    const request: AskForQueues = (name, args) => this.#request(name, args);
    return wanted === undefined ? allQueues(request) : namedQueues(request, wanted);
  }

  async job(id: string): Promise<JobDetail | undefined> {
    if (typeof id !== 'string') throw new InvalidArgumentError('id', id, 'a job id');
    return this.#request('job', { id });
  }

  async waitForEnd(queue: string, id: JobId, signal?: AbortSignal): Promise<JobEnd> {
    checkEndWait(queue, id, signal);
    this.#assertAvailable();
    return waitForEnd(this.#calls, { queue, id }, signal);
  }

  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    return this.#searches.page(checkedFilter(filter), checkedPage(page));
  }

  async deadGroups(filter: DeadGroupFilter, page: PageRequest): Promise<DeadGroupPage> {
    return this.#request('deadGroups', { filter: checkedDeadGroupFilter(filter), page: checkedPage(page) });
  }

  async plan(jobs: PlanRequest, options: { readonly scanMax?: number } = {}): Promise<SelectionPlan> {
    return this.#searches.plan(checkedPlanned(jobs), options.scanMax);
  }

  async workers(): Promise<WorkerSummary[]> {
    return this.#request('workers', undefined);
  }

  async redrive(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#act({ kind: 'redrive' }, selection, by);
  }

  async cancel(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#act({ kind: 'cancel' }, selection, by);
  }

  onLeasesCancelled(listener: (leases: readonly LeaseRef[]) => void): () => void {
    return this.#cancelled.add(listener);
  }

  async remove(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#act({ kind: 'remove' }, selection, by);
  }

  async runNow(selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#act({ kind: 'runNow' }, selection, by);
  }

  async reprioritise(selection: Selection, priority: number, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#act({ kind: 'reprioritise', priority: checkedPriority(priority) }, selection, by);
  }

  async transfer(selection: Selection, queue: string, by: ActionOrigin): Promise<ActionOutcome> {
    return this.#act({ kind: 'transfer', queue: checkedTarget(queue) }, selection, by);
  }

  async clone(id: JobId, by: ActionOrigin, changes?: { readonly payload?: Payload }): Promise<Enqueued | undefined> {
    const cloned = await this.#request('clone', checkedClone(id, by, changes?.payload), 'unknown');
    return cloned.id === undefined
      ? undefined
      : { id: formatId(this.#storeTag, cloned.id), state: 'ready', outcome: 'created' };
  }

  async pause(queue: string, by: ActionOrigin, options?: PauseOptions): Promise<QueuePause> {
    return this.#request('pause', checkedPause(queue, by, options), 'unknown');
  }

  async resume(queue: string, by: ActionOrigin): Promise<boolean> {
    return this.#request('resume', checkedPause(queue, by), 'unknown');
  }

  async leases(limit: number): Promise<LeaseRow[]> {
    checkInteger('limit', limit, 1, LIMITS.settleItemsMax);
    return this.#request('leases', { limit });
  }

  async leaseExpiries(): Promise<LeaseExpiry[]> {
    return this.#request('leaseExpiries', undefined);
  }

  events(request: EventsRequest = {}): AsyncIterable<StoreEvent> {
    const checked = checkedEvents(request);
    this.#assertAvailable();
    return new StoreEvents(checked, request.signal, (args, settled) => {
      const rejection = this.#supervisor.rejection();
      if (rejection !== undefined) {
        settled(rejection, undefined);
        return () => {};
      }
      const pending = {
        outcomeWhenLost: 'rejected' as const,
        settled: (error?: HoldfastError, page?: unknown) => settled(error, page as EventsPage | undefined),
      };
      const call = this.#calls.send('events', args, pending);
      return () => this.#calls.cancel(call);
    });
  }

  async metrics(): Promise<StoreMetrics> {
    return this.#request('metrics', undefined);
  }

  async histograms(request: HistogramsRequest): Promise<HistogramSeries> {
    return this.#request('histograms', checkedHistograms(request));
  }

  async storage(): Promise<StorageReport> {
    return this.#request('storage', undefined);
  }

  async snapshot(directory: string | URL): Promise<SnapshotReport> {
    return this.#request('snapshot', { directory: directoryPath(directory) }, 'unknown');
  }

  health(): StoreHealth {
    return this.#supervisor.health.now;
  }

  onHealthChange(listener: HealthListener): () => void {
    return this.#supervisor.health.onChange(listener);
  }

  close(): Promise<void> {
    return this.#supervisor.close();
  }

  #readNotice(notice: EngineNotice): { readonly full: string | undefined } | undefined {
    if ('full' in notice) return notice;
    this.#cancelled.emit(readLeases(notice.cancelled, this.#storeTag));
    return undefined;
  }

  #merge<Name extends CallNames<StoreCalls>, Item, Result>(
    calls: MergedCalls<StoreCalls, Name, Item, Result>,
    items: readonly Item[],
  ): Promise<Result[]> {
    const rejection = this.#supervisor.rejection();
    return rejection === undefined ? calls.add(items) : Promise.reject(rejection);
  }

  async #enqueueOnce(jobs: readonly NewJob[], options: EnqueueOptions): Promise<Enqueued[]> {
    const requestId = checkedRequestId(options);
    rejectTransaction('enqueue', options);
    if (requestId === undefined) return this.#merge(this.#enqueues, jobs);
    this.#assertAvailable();
    return this.#repeatable.add(jobs, requestId);
  }

  async #ackWith(items: readonly AckItem[], options: AckOptions): Promise<SettleResult[]> {
    rejectTransaction('ack', options);
    return this.#merge(this.#acks, items);
  }

  #act(act: JobAction, selection: Selection, by: ActionOrigin): Promise<ActionOutcome> {
    const args = { act, selection: checkedSelection(selection), by: checkedActor(by) };
    return this.#request('act', args, 'unknown');
  }

  /** A question changes nothing, so one that was lost was certainly not applied. */
  #request<Name extends CallNames<StoreCalls>>(
    method: Name,
    args: StoreCalls[Name]['args'],
    outcomeWhenLost: CallOutcome = 'rejected',
  ): Promise<StoreCalls[Name]['result']> {
    if (method !== 'close') this.#assertAvailable();
    return new Promise((resolve, reject) => {
      this.#calls.send(method, args, {
        outcomeWhenLost,
        settled: (error, result: StoreCalls[Name]['result']) => (error === undefined ? resolve(result) : reject(error)),
      });
    });
  }

  #assertAvailable(): void {
    const rejection = this.#supervisor.rejection();
    if (rejection !== undefined) throw rejection;
  }

  /**
   * Extends leases that aged while this thread was blocked, because the worker's first extension, a third of a lease
   * from now, could be too late. The extension is sent before the pong that lets the engine expire leases.
   */
  #receive(batch: ClaimedBatch | undefined, leaseMs: number): LeasedJob[] {
    const jobs = readClaimed(batch, this.#storeTag, leaseMs);
    const late = batch !== undefined && this.#clock.monotonicMs() - batch.respondedAtMs > leaseMs / LATE_DIVISOR;
    if (late) this.#extends.add(jobs.map(({ id, token }) => ({ id, token, leaseMs }))).catch(() => {});
    return jobs;
  }

  /** Releases the jobs of a claim that was aborted too late. Errors are ignored: a lost engine has no leases. */
  async #handBack(jobs: readonly LeasedJob[]): Promise<never[]> {
    if (jobs.length > 0) await this.#releases.add(jobs.map(({ id, token }) => ({ id, token }))).catch(() => {});
    return [];
  }
}
