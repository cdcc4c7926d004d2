import {
  type DeadGroupFilter,
  type DeadGroupPage,
  type Enqueued,
  type EntryPage,
  type EntryQuery,
  type JobEnd,
  type JobId,
  type LeasedJob,
  type LeaseRef,
  type NoteItem,
  type PageRequest,
  type QueuePause,
  type RecoveryReport,
  type Retention,
  type SettleResult,
  type StorageReport,
  type StoreMetrics,
  StoreOpenError,
} from '@holdfast/contract';
import {
  type CheckedClaim,
  type CheckedClone,
  type CheckedPause,
  Listeners,
  payloadBytes,
} from '@holdfast/contract/rules';
import { ActionRunner } from './actions/action-runner.js';
import { asOfPrefix } from './actions/as-of.js';
import { SelectionPlanner } from './actions/selection-planner.js';
import type { DriverErrors } from './connection/call-failure.js';
import type { ConnectionHealth } from './connection/connection-health.js';
import { Session, type SessionOptions } from './connection/session.js';
import type { SessionLink } from './connection/session-link.js';
import { within } from './connection/timeouts.js';
import type { CallerTransactions } from './enqueue/caller-transactions.js';
import { CommitWatch } from './enqueue/commit-watch.js';
import type { EnqueueRequest } from './enqueue/enqueue-call.js';
import { Enqueuer } from './enqueue/enqueuer.js';
import type { CheckedJob } from './enqueue/new-jobs.js';
import { readEntries } from './entries/entry-reader.js';
import { EntryWatch } from './entries/entry-watch.js';
import { type CommitEffects, EntryWriter } from './entries/entry-writer.js';
import { EndWaits } from './events/end-waits.js';
import { EventFeed } from './events/event-feed.js';
import { resumeFollowers } from './followers/followers.js';
import { Claimer } from './leases/claimer.js';
import { leasedJobOf } from './leases/leased-job.js';
import { checkedNotes, keepNotes, type NoteCall } from './leases/notes.js';
import { type SettleCall, SettleChecks, settle } from './leases/settlement.js';
import { WaitingClaims } from './leases/waiting-claims.js';
import { WorkerRegistry } from './leases/worker-registry.js';
import { Sweep } from './maintenance/sweep.js';
import { SweepScheduler } from './maintenance/sweep-scheduler.js';
import { deadGroupList } from './queries/dead-groups.js';
import { type Baseline, pauseOf, StoreReader, storageFigures } from './queries/store-reader.js';
import { QueueRegistry } from './queue-registry.js';
import { payloadColumns } from './rows/columns.js';
import { JobIds, MISSING_STORE_ID, NO_MATCH, tokenText } from './rows/job-ids.js';
import { RowReader } from './rows/job-rows.js';
import type { LeaseKey } from './rows/lease-rows.js';
import type { MetaRow, SqlDatabase } from './statements.js';

/** What a dialect provides to open an `SqlStore`. */
export interface SqlStoreParts<Transaction> {
  /** The store's kind in reports, such as `postgres`. */
  readonly kind: string;
  readonly location: string;
  readonly database: SqlDatabase;
  readonly errors: Pick<DriverErrors, 'isRefusal'>;
  readonly condition: ConnectionHealth;
  readonly connectionsMax: number;
  readonly callTimeoutMs: number;
  readonly retention: Retention;
  /** A waiting claim polls every `pollMsMin` after finding jobs, and backs off to `pollMs` when idle. */
  readonly pollMs: number;
  readonly pollMsMin: number;
  readonly sweepMs: number;
  /** `undefined` with `session: false`. */
  readonly link: SessionLink | undefined;
  readonly transactions: CallerTransactions<Transaction>;
  readonly ends: () => Promise<void>;
}

/** How long `close()` waits for calls in flight. */
const CLOSE_MS_MAX = 10_000;
/** How long `close()` then waits for the session to end, and again for the pool. */
const LEAVE_MS_MAX = 5000;

export type LeasesListener = (leases: readonly LeaseRef[]) => void;

type Start = { readonly queue_id: number; readonly waits_ms: number | null };

/** Connects the components of an open store. Its inputs have been validated by `SqlStore`. */
export class StoreRuntime<Transaction> {
  readonly condition: ConnectionHealth;
  readonly checks: SettleChecks;
  readonly reader: StoreReader;
  readonly planner: SelectionPlanner;
  readonly actions: ActionRunner;
  readonly entryWriter: EntryWriter;
  readonly entryWatch: EntryWatch;
  readonly events: EventFeed;
  readonly workers: WorkerRegistry;
  readonly waiting: WaitingClaims;
  readonly sweep: Sweep;
  /** Set by `begin`. */
  baseline!: Baseline;
  readonly #parts: SqlStoreParts<Transaction>;
  readonly #storeId: string;
  readonly #recovery: RecoveryReport;
  readonly #jobIds: JobIds;
  readonly #queues: QueueRegistry;
  readonly #enqueuer: Enqueuer;
  readonly #claimer: Claimer;
  readonly #session: Session | undefined;
  readonly #scheduler: SweepScheduler;
  readonly #commits: CommitWatch;
  readonly #ends: EndWaits;
  readonly #cancelled = new Listeners<readonly LeaseRef[]>();

  static async begin<Transaction>(parts: SqlStoreParts<Transaction>): Promise<StoreRuntime<Transaction>> {
    const { database } = parts;
    const startedAtMs = performance.now();
    const [meta] = await database.run('meta', []);
    const [process] = await database.run('nextProcess', []);
    if (meta === undefined || process === undefined) throw new StoreOpenError(parts.location, MISSING_STORE_ID);
    const run = new StoreRuntime(parts, meta, process.id);
    parts.condition.failures.add(() => {
      run.#queues.forget();
      run.entryWatch.forget();
      run.#claimer.changes.add(undefined);
    });
    run.baseline = { lastExpiry: meta.last_expiry, totals: await run.reader.totals() };
    await run.#session?.connect();
    const lost = run.#session?.lost ?? 0;
    Object.assign(run.#recovery, {
      kind: meta.is_new ? 'new' : lost > 0 ? 'unclean' : 'clean',
      tookMs: performance.now() - startedAtMs,
    });
    run.#scheduler.start();
    return run;
  }

  private constructor(parts: SqlStoreParts<Transaction>, meta: MetaRow, processId: number) {
    const { database, condition, link, retention, pollMs, pollMsMin } = parts;
    this.#parts = parts;
    this.condition = condition;
    this.#storeId = meta.store_id;
    this.#jobIds = new JobIds(meta.store_id, parts.location);
    this.#queues = new QueueRegistry(database);
    this.checks = new SettleChecks(this.#jobIds);
    const rows = new RowReader(this.#jobIds, retention);
    const common = { database, queues: this.#queues, jobIds: this.#jobIds };
    this.reader = new StoreReader({ ...common, rows });
    const { browser } = this.reader;
    this.planner = new SelectionPlanner({ ...common, browser, prefix: asOfPrefix(meta) });
    this.actions = new ActionRunner(
      { ...common, browser, planner: this.planner },
      {
        changed: (queueIds) => this.#ready(queueIds),
        ended: (leases) => this.#leasesCancelled(leases),
        keysReleased: () => resumeFollowers(database, (jobs) => this.#starting(jobs)),
      },
    );
    this.entryWriter = new EntryWriter({ ...common, actions: this.actions, committed: (all) => this.#committed(all) });
    this.entryWatch = new EntryWatch({ database, pollMs, isNotified: () => this.#session?.isNotified ?? false });
    this.#enqueuer = new Enqueuer({ ...parts, ...common, committed: (starts) => this.#starting(starts) });
    this.#claimer = new Claimer(database, this.#queues);
    this.#commits = new CommitWatch();
    this.#ends = new EndWaits(database, processId);
    this.events = new EventFeed(database, this.#jobIds, processId);
    this.waiting = new WaitingClaims({
      pollMs,
      pollMsMin,
      take: (request) => this.take(request),
      handBack: (jobs) => this.handBack(jobs),
    });
    this.workers = new WorkerRegistry({ database, processId, waiting: () => this.waiting.workers });
    this.sweep = new Sweep({ database, retention, ready: (queueIds) => this.#ready(queueIds) });
    this.#session = link && this.#sessionOn(link, processId);
    this.#scheduler = new SweepScheduler({
      sweepMs: parts.sweepMs,
      sweep: this.sweep,
      leads: async () => this.#session?.leads() ?? true,
    });
    const noLeases = { retried: 0, dead: 0 };
    const nothing = { segments: 0, bytesRead: 0, recordsReplayed: 0, tookMs: 0, leasesEnded: noLeases };
    this.#recovery = { kind: 'clean', atMs: meta.at_ms, ...nothing, epoch: processId };
  }

  enqueue(jobs: readonly CheckedJob[], request: EnqueueRequest | undefined): Promise<Enqueued[]> {
    return this.#enqueuer.enqueue(jobs, request);
  }

  /** The results are provisional until the application commits. Waiting claims are woken after the commit. */
  async enqueueIn(
    transaction: Transaction,
    jobs: readonly CheckedJob[],
    request: EnqueueRequest | undefined,
  ): Promise<Enqueued[]> {
    const { transactions } = this.#parts;
    const queries = transactions.queriesIn('enqueue', transaction);
    const { results, starts } = await transactions.inTurn(transaction, queries, () =>
      this.#enqueuer.enqueueIn(queries, this.#session?.queries, jobs, request),
    );
    const last = starts.at(-1);
    if (last !== undefined) {
      this.#commits.watch(await transactions.look(queries, last), () => this.#starting(starts));
    }
    return results;
  }

  /** Claims jobs once, without waiting. */
  async take(request: CheckedClaim): Promise<LeasedJob[]> {
    const rows = await this.#claimer.claim(request);
    return rows.map((row) => leasedJobOf(row, this.#queues.name(row.queue_id), request.leaseMs, this.#jobIds));
  }

  entries(query: EntryQuery): Promise<EntryPage> {
    return readEntries(this.#parts.database, this.#jobIds, query);
  }

  waitForEnd(queue: string, id: JobId, signal: AbortSignal | undefined): Promise<JobEnd> {
    return this.#ends.wait(queue, this.#jobIds.number(id), signal);
  }

  deadGroups(filter: DeadGroupFilter, page: PageRequest): Promise<DeadGroupPage> {
    const { database } = this.#parts;
    return deadGroupList({ database, queues: this.#queues, jobIds: this.#jobIds }, filter, page);
  }

  /** Releases jobs whose claim was abandoned. The attempt is not counted. */
  async handBack(jobs: readonly LeasedJob[]): Promise<void> {
    if (jobs.length > 0) await this.settle(this.checks.release(jobs));
  }

  async settle(call: SettleCall): Promise<SettleResult[]> {
    const { results, starts, workers, isFollowed } = await settle(this.#parts.database, call);
    this.#starting(starts);
    this.#ends.settled(call.leases);
    for (const worker of workers) this.workers.extended(worker);
    if (isFollowed) await resumeFollowers(this.#parts.database, (jobs) => this.#starting(jobs));
    return results;
  }

  /** The results are provisional until the application commits. */
  async settleIn(transaction: Transaction, call: SettleCall): Promise<SettleResult[]> {
    const { transactions } = this.#parts;
    const queries = transactions.queriesIn('ack', transaction);
    return (await transactions.inTurn(transaction, queries, () => settle(queries, call))).results;
  }

  noteCall(items: readonly NoteItem[]): NoteCall {
    return checkedNotes(items, this.#jobIds);
  }

  note(call: NoteCall): Promise<SettleResult[]> {
    return keepNotes(this.#parts.database, call);
  }

  /** @returns a function that removes the listener */
  onLeasesCancelled(listener: LeasesListener): () => void {
    return this.#cancelled.add(listener);
  }

  async clone({ id, by, payload }: CheckedClone): Promise<Enqueued | undefined> {
    const number = this.#jobIds.number(id);
    if (number === NO_MATCH) return undefined;
    const [text, bytes] = payload === undefined ? [null, null] : payloadColumns(payload);
    const size = payload === undefined ? null : payloadBytes([payload]);
    const values = [number, text, bytes, size, by.actor, by.reason ?? null] as const;
    const [row] = await this.#parts.database.run('clone', [...values]);
    if (row === undefined) return undefined;
    this.#ready([row.queue_id]);
    return { id: this.#jobIds.id(row.number), state: 'ready', outcome: 'created' };
  }

  async pause({ queue, by, forMs }: CheckedPause): Promise<QueuePause> {
    const id = (await this.#queues.idsOf([queue])).get(queue) ?? NO_MATCH;
    const [row] = await this.#parts.database.run('pause', [id, forMs ?? null, by.actor, by.reason ?? null]);
    if (row === undefined) throw new Error(`Queue ${queue} is missing from the queue table.`);
    return pauseOf(row);
  }

  async resume({ queue, by }: CheckedPause): Promise<boolean> {
    const rows = await this.#parts.database.run('resume', [queue, by.actor]);
    this.#ready(await this.#queues.known([queue]));
    return rows.length > 0;
  }

  async metrics(): Promise<StoreMetrics> {
    const now = await this.reader.totals();
    const since = Object.entries(now).map(([name, count]) => [
      name,
      count - this.baseline.totals[name as keyof typeof now],
    ]);
    const totals = Object.fromEntries(since) as StoreMetrics['totals'];
    return { stepMs: 10_000, syncLatency: [], commits: [], totals, engineStallMsMax: 0 };
  }

  async storage(): Promise<StorageReport> {
    const { database, kind, location } = this.#parts;
    const [row] = await database.run('storage', []);
    return { kind, location, storeId: this.#storeId, segments: [], ...storageFigures(row), recovery: this.#recovery };
  }

  async sweepManually(): Promise<number> {
    await this.#scheduler.stop();
    return this.sweep.runAll(null);
  }

  /**
   * Finishes even if the database is unresponsive. The server releases the locks when the connections end.
   * @param calls waits for the calls in flight
   */
  async close(calls: () => Promise<unknown>): Promise<void> {
    const waits = this.waiting.endAll();
    this.events.end();
    this.#commits.stop();
    this.entryWatch.stop();
    this.workers.stop();
    await within(CLOSE_MS_MAX, Promise.all([calls().then(() => this.#ends.close()), waits, this.#scheduler.stop()]));
    this.#ends.abandon();
    await within(LEAVE_MS_MAX, this.#session?.close());
    this.#session?.abandon();
    this.condition.closed();
    await within(LEAVE_MS_MAX, this.#parts.ends());
  }

  async abandon(): Promise<void> {
    this.#session?.abandon();
    this.#commits.stop();
    this.entryWatch.stop();
    this.workers.stop();
    void this.waiting.endAll();
    this.#ends.abandon();
    this.events.end();
    await this.#scheduler.stop();
    this.condition.closed();
    await this.#parts.ends();
  }

  #sessionOn(link: SessionLink, processId: number): Session {
    const { database, condition } = this.#parts;
    const options: SessionOptions = {
      link,
      reached: condition.reached,
      pinged: () => void condition.checkAgain(() => database.run('time', [])),
      heard: (ids) => this.#heard(ids),
      entriesChanged: () => this.entryWatch.check(),
      cancelled: (leases) => this.#emitCancelled(leases),
    };
    return new Session(options, processId);
  }

  #committed({ namespaces, starts, cancelled }: CommitEffects): void {
    this.#starting(starts);
    this.#leasesCancelled(cancelled);
    this.#session?.announceEntries();
    this.entryWatch.changed(namespaces);
  }

  #leasesCancelled(leases: readonly LeaseKey[]): void {
    this.#emitCancelled(leases);
    this.#session?.announceCancelled(leases);
  }

  #emitCancelled(leases: readonly LeaseKey[]): void {
    const refs = leases.map(({ number, token }) => ({ id: this.#jobIds.id(number), token: tokenText(token) }));
    if (refs.length > 0) this.#cancelled.emit(refs);
  }

  /** Wakes waiting claims for the jobs that are ready, and schedules a sweep for the earliest delayed one. */
  #starting(starts: readonly Start[]): void {
    const later = starts.map(({ waits_ms }) => waits_ms ?? 0).filter((waitsMs) => waitsMs > 0);
    if (later.length > 0) this.#scheduler.request(later.reduce((one, other) => Math.min(one, other)));
    this.#ready(starts.filter(({ waits_ms }) => (waits_ms ?? 0) <= 0).map(({ queue_id }) => queue_id));
  }

  #ready(queueIds: readonly number[]): void {
    if (queueIds.length === 0) return;
    const ids = new Set(queueIds);
    this.#heard([...ids]);
    this.#session?.announce(ids);
  }

  #heard(queueIds: readonly number[] | undefined): void {
    this.#claimer.changes.add(queueIds);
    const names = queueIds?.map((id) => this.#queues.nameIfKnown(id));
    // An unknown id may be a queue that another process has just created, so all claims are woken.
    this.waiting.wake(names?.every((name) => name !== undefined) ? names : undefined);
  }
}
