import {
  type DeadGroupPage,
  type DeadGroupQuery,
  type Enqueued,
  type JobEnd,
  type JobId,
  type LeasedJob,
  type LeaseRef,
  type NoteItem,
  type QueuePause,
  type SettleResult,
  StoreOpenError,
} from '@holdfast/contract';
import {
  type CheckedClaim,
  type CheckedClone,
  type CheckedPause,
  LIMITS_NAMESPACE,
  Listeners,
  NOTICES_NAMESPACE,
  RETENTION_NAMESPACE,
  realTime,
} from '@holdfast/contract/internal';
import { ActionRunner } from './actions/action-runner.js';
import { asOfPrefix } from './actions/as-of.js';
import { SelectionPlanner } from './actions/selection-planner.js';
import { CallerCalls } from './caller-calls.js';
import type { ConnectionHealth } from './connection/connection-health.js';
import { DatabaseIdentity } from './connection/database-identity.js';
import { IncarnationWatch } from './connection/incarnation-watch.js';
import { Session, type SessionOptions } from './connection/session.js';
import type { SessionLink } from './connection/session-link.js';
import { within } from './connection/timeouts.js';
import type { EnqueueRequest } from './enqueue/enqueue-call.js';
import { Enqueuer } from './enqueue/enqueuer.js';
import { handOver } from './enqueue/hand-over.js';
import { HeldKeys } from './enqueue/held-keys.js';
import { type CheckedJob, cloneRow } from './enqueue/new-jobs.js';
import { EntryWatch } from './entries/entry-watch.js';
import { type CommitEffects, EntryWriter } from './entries/entry-writer.js';
import { GroupedReads } from './entries/grouped-reads.js';
import { EndWaits } from './events/end-waits.js';
import { EventFeed } from './events/event-feed.js';
import { resumeFollowers } from './followers/followers.js';
import { IdlePoll } from './idle-poll.js';
import { ClaimWaker } from './leases/claim-waker.js';
import { Claimer } from './leases/claimer.js';
import { checkedNotes, keepNotes, type NoteCall } from './leases/notes.js';
import { type SettleCall, SettleChecks } from './leases/settlement.js';
import { WaitingClaims } from './leases/waiting-claims.js';
import { WorkerRegistry } from './leases/worker-registry.js';
import { StoreLimits } from './limits/store-limits.js';
import { RetentionCache } from './maintenance/retention-cache.js';
import { Sweep } from './maintenance/sweep.js';
import { SweepScheduler } from './maintenance/sweep-scheduler.js';
import { SweepStages } from './maintenance/sweep-stages.js';
import { deadGroupList } from './queries/dead-groups.js';
import { pauseOf, StoreReader } from './queries/store-reader.js';
import { StoreReports } from './queries/store-reports.js';
import { QueueRegistry } from './queue-registry.js';
import { payloadOf } from './rows/columns.js';
import type { EnqueuedRow, NewGroup } from './rows/enqueue-rows.js';
import { factsOf } from './rows/job-facts.js';
import { JobIds, MISSING_STORE_ID, NO_MATCH, tokenText } from './rows/job-ids.js';
import { RowReader } from './rows/job-rows.js';
import type { LeaseKey } from './rows/lease-rows.js';
import type { ClaimRow, MetaRow } from './statements.js';
import type { SqlStoreParts } from './store-parts.js';

/** How long `close()` waits for calls in flight. */
const CLOSE_MS_MAX = 10_000;
/** How long `close()` then waits for the session and background queries to end, and again for the pool. */
const LEAVE_MS_MAX = 5000;
const LATE_CLAIM_MS_MIN = 1000;
/** A view does not register as a process. Registered ones are numbered from 1. */
const VIEW_PROCESS = { id: 0 };

export type LeasesListener = (leases: readonly LeaseRef[]) => void;

/** Connects the components of an open store. Its inputs have been validated by `SqlStore`. */
export class StoreRuntime<Transaction> {
  readonly condition: ConnectionHealth;
  readonly checks: SettleChecks;
  readonly reader: StoreReader;
  readonly planner: SelectionPlanner;
  readonly actions: ActionRunner;
  readonly entryReads: GroupedReads;
  readonly entryWriter: EntryWriter;
  readonly callers: CallerCalls<Transaction>;
  readonly entryWatch: EntryWatch;
  readonly events: EventFeed;
  readonly workers: WorkerRegistry;
  readonly waiting: WaitingClaims;
  readonly limits: StoreLimits;
  readonly sweep: Sweep;
  /** Set by `begin`. */
  reports!: StoreReports;
  readonly #parts: SqlStoreParts<Transaction>;
  readonly retention: RetentionCache;
  readonly #identity: DatabaseIdentity;
  readonly #jobIds: JobIds;
  readonly #queues: QueueRegistry;
  readonly #enqueuer: Enqueuer;
  readonly #claimer: Claimer;
  readonly #waker: ClaimWaker;
  readonly #session: Session | undefined;
  readonly #scheduler: SweepScheduler;
  readonly #idlePoll: IdlePoll;
  readonly #stages: SweepStages;
  readonly #ends: EndWaits;
  readonly #cancelled = new Listeners<readonly LeaseRef[]>();

  static async begin<Transaction>(parts: SqlStoreParts<Transaction>): Promise<StoreRuntime<Transaction>> {
    const { database, isView } = parts;
    const startedAtMs = realTime.monotonicMs();
    const [meta] = await database.run(isView ? 'readMeta' : 'meta', []);
    const adopting = parts.condition.tasks.create('id protection', { critical: true });
    const incarnation = new IncarnationWatch(database, parts.adoptServer, adopting);
    if (!isView) await incarnation.check();
    const [process] = isView ? [VIEW_PROCESS] : await database.run('nextProcess', []);
    if (meta === undefined || process === undefined)
      throw parts.truncatedError?.() ?? new StoreOpenError(parts.location, MISSING_STORE_ID);
    const run = new StoreRuntime(parts, meta, process.id, incarnation);
    const forget = () => {
      run.#queues.forget();
      run.entryWatch.forget();
      run.#claimer.changes.add(undefined);
    };
    parts.condition.failures.add(forget);
    parts.condition.failures.add(() => incarnation.expire());
    incarnation.changes.add(forget);
    incarnation.changes.add(() => run.events.restart());
    incarnation.changes.add(() => run.#identity.refresh());
    if (!isView) await run.#identity.read();
    await run.retention.open();
    const totals = await run.reader.totals();
    await run.#session?.connect();
    const opening = { meta, processId: process.id, totals, lostProcesses: run.#session?.lost ?? 0 };
    run.reports = new StoreReports(parts, run.reader, { ...opening, tookMs: realTime.monotonicMs() - startedAtMs });
    if (!isView) run.#scheduler.start();
    parts.condition.keepChecking(() => database.run('time', []));
    return run;
  }

  private constructor(parts: SqlStoreParts<Transaction>, meta: MetaRow, processId: number, watch: IncarnationWatch) {
    const { database, condition, link, pollMs, sweepMs } = parts;
    const { tasks } = condition;
    this.#parts = parts;
    this.condition = condition;
    this.#identity = new DatabaseIdentity(database, parts.location);
    this.#jobIds = new JobIds(meta.store_id, parts.location);
    this.#queues = new QueueRegistry(database);
    this.checks = new SettleChecks(this.#jobIds);
    const retention = new RetentionCache(database, this.#jobIds, parts.retention);
    this.retention = retention;
    const rows = new RowReader(this.#jobIds, () => retention.cached);
    const common = { database, queues: this.#queues, jobIds: this.#jobIds };
    const isContested = (queue: string) => this.workers.isContested(queue);
    this.limits = new StoreLimits({ ...common, isContested }, () => this.#waker);
    const { rules } = this.limits;
    const heldKeys = new HeldKeys(retention, rules);
    this.reader = new StoreReader({ ...common, rows, isView: parts.isView }, rules, heldKeys);
    const { browser } = this.reader;
    this.planner = new SelectionPlanner({ ...common, browser, rules, prefix: asOfPrefix(meta) });
    const noticed = (namespace = NOTICES_NAMESPACE) => this.#entriesChanged([namespace]);
    this.actions = new ActionRunner(
      { ...common, browser, planner: this.planner, rules, retention },
      {
        changed: (queueIds) => this.#waker.ready(queueIds),
        delayed: (jobs) => this.#waker.starting(jobs),
        ended: (leases) => this.#leasesCancelled(leases),
        noticed,
        keysReleased: () => resumeFollowers(database, (jobs) => this.#waker.starting(jobs)),
      },
    );
    const committed = (effects: CommitEffects) => this.#committed(effects);
    this.entryWriter = new EntryWriter({ ...parts, ...common, retention, actions: this.actions, committed });
    this.entryReads = new GroupedReads(parts, this.#jobIds);
    const isNotified = () => this.#session?.isNotified ?? false;
    this.entryWatch = new EntryWatch({ database, pollMs, isNotified, task: tasks.create('entry watch') });
    this.#enqueuer = new Enqueuer({
      ...parts,
      ...common,
      retention,
      heldKeys,
      handOver: (group) => this.#handOver(group),
      committed: (starts) => this.#waker.starting(starts),
    });
    this.#claimer = new Claimer(database, this.#queues, this.limits.claimer);
    this.#ends = new EndWaits(database, processId, tasks.create('waiting for results'));
    this.events = new EventFeed(database, this.#jobIds, processId, tasks.create('event feed'));
    this.waiting = this.#newWaitingClaims();
    this.#waker = this.#newWaker();
    this.workers = this.#newWorkers(processId);
    this.#stages = new SweepStages(tasks);
    const ready = (queueIds: readonly number[]) => this.#waker.ready(queueIds);
    this.sweep = new Sweep({ ...common, retention, rules, noticed, ready, stages: this.#stages });
    this.#session = link && !parts.isView ? this.#sessionOn(link, processId) : undefined;
    this.callers = this.#newCallers();
    const leads = () => watch.check(this.#session !== undefined).then(() => this.#session?.leads() ?? true);
    this.#scheduler = new SweepScheduler({ sweepMs, sweep: this.sweep, retention, stages: this.#stages, leads });
    const checks = { scheduler: this.#scheduler, entryWatch: this.entryWatch, session: this.#session };
    this.#idlePoll = new IdlePoll({ ...parts, ...checks });
  }

  enqueue(jobs: readonly CheckedJob[], request: EnqueueRequest | undefined): Promise<Enqueued[]> {
    return this.#enqueuer.enqueue(jobs, request);
  }

  /** Claims jobs once, without waiting. */
  async take(request: CheckedClaim, claiming = this.#claimer.claim(request)): Promise<LeasedJob[]> {
    const startedAtMs = realTime.monotonicMs();
    const rows = await claiming;
    this.#waker.claimed(rows);
    const jobs = rows.map((row) => leasedJobOf(row, this.#queues.name(row.queue_id), request.leaseMs, this.#jobIds));
    // The next renewal can be half a lease away, if it is left to a thread.
    const isLate = realTime.monotonicMs() - startedAtMs > Math.max(LATE_CLAIM_MS_MIN, request.leaseMs / 6);
    if (!isLate || jobs.length === 0) return jobs;
    // If this process was stuck, the leases may have expired, and the jobs may have run elsewhere.
    const results = await this.settle(this.checks.extend(jobs));
    return jobs.filter((_, index) => results[index] === 'ok');
  }

  waitForEnd(queue: string, id: JobId, signal: AbortSignal | undefined): Promise<JobEnd> {
    return this.#ends.wait(queue, this.#jobIds.number(id), signal);
  }

  deadGroups(query: DeadGroupQuery): Promise<DeadGroupPage> {
    const { database } = this.#parts;
    return deadGroupList({ database, queues: this.#queues, jobIds: this.#jobIds }, query);
  }

  /** Releases jobs whose claim was abandoned. Neither the attempt nor the start is counted. */
  async handBack(jobs: readonly LeasedJob[]): Promise<void> {
    const items = jobs.map(({ id, token }) => ({ id, token, unstarted: true }) as const);
    if (items.length > 0) await this.settle(this.checks.release(items));
  }

  async settle(call: SettleCall): Promise<SettleResult[]> {
    const settled = await this.limits.settle(call);
    const { results, starts, workers, isFollowed } = settled;
    this.#waker.starting(starts);
    this.#waker.ready(this.limits.freedBy(settled));
    if (settled.hasNotices) this.#noticed();
    this.#ends.settled(call.leases);
    for (const worker of workers) this.workers.seen(worker);
    if (isFollowed) await resumeFollowers(this.#parts.database, (jobs) => this.#waker.starting(jobs));
    return results;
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
    const { database } = this.#parts;
    const [origin] = await database.run('detail', [number]);
    if (origin === undefined) return undefined;
    const [row] = await database.run('clone', [[cloneRow(origin, payload)], number, by.actor, by.reason ?? null]);
    if (row === undefined) return undefined;
    this.#waker.ready([row.queue_id]);
    return { id: this.#jobIds.id(row.number), state: 'ready', outcome: 'created' };
  }

  async pause({ queue, by, forMs }: CheckedPause): Promise<QueuePause> {
    const id = (await this.#queues.verified(queue)) ?? (await this.#queues.idsOf([queue])).get(queue) ?? NO_MATCH;
    const [row] = await this.#parts.database.run('pause', [id, forMs ?? null, by.actor, by.reason ?? null]);
    if (row === undefined) throw new Error(`Queue ${queue} is missing from the queue table.`);
    if (forMs !== undefined) this.#waker.readyIn(forMs, id);
    return pauseOf(row);
  }

  async resume({ queue, by }: CheckedPause): Promise<boolean> {
    const rows = await this.#parts.database.run('resume', [queue, by.actor]);
    this.#waker.ready(await this.#queues.known([queue]));
    return rows.length > 0;
  }

  async sweepManually(): Promise<number> {
    await this.#scheduler.stop();
    this.#stages.reset();
    const dueInMs = await this.sweep.runAll(null);
    this.#stages.throwIfFailed();
    return dueInMs;
  }

  /**
   * Finishes even if the database is unresponsive. The server releases the locks when the connections end.
   * @param calls waits for the calls in flight
   */
  async close(calls: () => Promise<unknown>): Promise<void> {
    this.#parts.beginClosing?.();
    const waits = this.waiting.endAll();
    this.events.end();
    this.callers.stop();
    this.entryWatch.stop();
    this.workers.stop();
    this.limits.claimer.stop();
    await within(CLOSE_MS_MAX, Promise.all([calls().then(() => this.#ends.close()), waits, this.#scheduler.stop()]));
    this.#ends.abandon();
    this.#waker.announceOffered();
    await within(LEAVE_MS_MAX, Promise.resolve(this.#session?.close()).then(this.#parts.idle));
    this.#session?.abandon();
    this.condition.closed();
    await within(LEAVE_MS_MAX, this.#parts.ends());
  }

  async abandon(): Promise<void> {
    this.#session?.abandon();
    this.callers.stop();
    this.entryWatch.stop();
    this.workers.stop();
    this.limits.claimer.stop();
    void this.waiting.endAll();
    this.#ends.abandon();
    this.events.end();
    await this.#scheduler.stop();
    this.condition.closed();
    await this.#parts.ends();
  }

  /** Lets an enqueue serve a claim of this process or, if none waits, notify the other processes. */
  #handOver(group: NewGroup): Promise<readonly EnqueuedRow[]> | undefined {
    const { database, errors } = this.#parts;
    const { queue_id } = group.jobs[0]!;
    const queue = this.#queues.name(queue_id);
    if (this.waiting.waitsOn(queue)) return handOver(group, queue, this, this.#claimer, errors);
    return this.#session?.announcer
      .delegate(queue_id, (message, ended) => database.enqueueAndNotify?.(group, message, ended))
      ?.then((rows) => rows.map((row) => ({ ...row, isAnnounced: true })));
  }

  #newCallers(): CallerCalls<Transaction> {
    return new CallerCalls({
      transactions: this.#parts.transactions,
      identity: this.#identity,
      queues: this.#queues,
      enqueuer: this.#enqueuer,
      entryWriter: this.entryWriter,
      limits: this.limits,
      waker: this.#waker,
      jobIds: this.#jobIds,
      session: this.#session,
      committed: (effects) => this.#committed(effects),
      noticed: () => this.#noticed(),
    });
  }

  #newWaitingClaims(): WaitingClaims {
    return new WaitingClaims({
      ...this.#parts,
      tasks: this.condition.tasks,
      take: (request) => this.take(request),
      activeQueues: (queues) => this.#claimer.activeQueues(queues),
      idlePoll: (queues) => (this.#claimer.isInLine(queues) ? undefined : this.#idlePoll.run(queues)),
      handBack: (jobs) => this.handBack(jobs),
    });
  }

  #newWorkers(processId: number): WorkerRegistry {
    return new WorkerRegistry({
      database: this.#parts.database,
      processId,
      waiting: () => this.waiting.workers,
      isLimited: (queue) => this.limits.claimer.isLimited(queue),
      task: this.condition.tasks.create('worker heartbeat'),
    });
  }

  #newWaker(): ClaimWaker {
    return new ClaimWaker({
      queues: this.#queues,
      waiting: this.waiting,
      changes: this.#claimer.changes,
      withPeers: (queues) => this.limits.rules.cached.withPeers(queues),
      announce: (queueIds) => this.#session?.announcer.queues(queueIds),
      requestSweep: (inMs) => this.#scheduler.request(inMs),
    });
  }

  #sessionOn(link: SessionLink, processId: number): Session {
    const { reached, tasks } = this.condition;
    const connecting = tasks.create('session connection');
    const options: SessionOptions = {
      link,
      reached: (error) => {
        reached(error);
        if (error === undefined) connecting.succeeded();
        else connecting.failed(error);
      },
      notifying: tasks.create('notifications'),
      heard: (ids) => this.#waker.heard(ids),
      entriesChanged: (namespaces) => this.entryWatch.check(namespaces),
      cancelled: (leases) => this.#emitCancelled(leases),
    };
    return new Session(options, processId);
  }

  #committed({ namespaces, starts, cancelled }: CommitEffects): void {
    this.#waker.starting(starts);
    this.#leasesCancelled(cancelled);
    if (namespaces.has(RETENTION_NAMESPACE)) this.retention.markStale();
    if (namespaces.has(LIMITS_NAMESPACE)) this.#waker.ready();
    this.#entriesChanged(namespaces);
  }

  #noticed(): void {
    this.#entriesChanged([NOTICES_NAMESPACE]);
  }

  #entriesChanged(namespaces: Iterable<string>): void {
    this.#session?.announcer.entries(namespaces);
    this.entryWatch.changed(namespaces);
  }

  #leasesCancelled(leases: readonly LeaseKey[]): void {
    this.#emitCancelled(leases);
    this.#session?.announcer.cancelled(leases);
  }

  #emitCancelled(leases: readonly LeaseKey[]): void {
    const refs = leases.map(({ number, token }) => ({ id: this.#jobIds.id(number), token: tokenText(token) }));
    if (refs.length > 0) this.#cancelled.emit(refs);
  }
}

function leasedJobOf(row: ClaimRow, queue: string, leaseMs: number, jobIds: JobIds): LeasedJob {
  const crashes = Math.min(row.crashes ?? 0, row.attempts - 1);
  return {
    id: jobIds.id(row.number),
    token: tokenText(row.token),
    queue,
    name: row.name,
    payload: payloadOf(row.payload_text, row.payload_bytes),
    priority: row.priority,
    attempt: row.attempts,
    maxAttempts: row.max_attempts,
    enqueuedAtMs: row.enqueued_at_ms,
    leaseMs,
    ...(crashes === 0 ? {} : { crashes }),
    ...factsOf(row.rare_facts ? { ...row, ...row.rare_facts } : row),
    ...(row.backoff_name === null ? {} : { backoffName: row.backoff_name }),
    ...(typeof row.group_key === 'string' ? { group: row.group_key } : {}),
    ...(typeof row.notice_tag === 'string' ? { noticeTag: row.notice_tag } : {}),
  };
}
