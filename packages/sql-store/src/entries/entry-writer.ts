import {
  type Commit,
  type CommitResult,
  type Decision,
  type EntryWrite,
  StoreFailedError,
  type WrittenEntry,
} from '@holdfast/contract';
import { DEATHS_NAMESPACE, NOTICES_NAMESPACE, realTime } from '@holdfast/contract/internal';
import type { ActionRunner } from '../actions/action-runner.js';
import { type DriverErrors, failBeforeWrite, isStatementError, LockTimeoutError } from '../connection/call-failure.js';
import { LockQueue } from '../connection/lock-queue.js';
import { runDeferred, together } from '../connection/pipeline.js';
import type { DecidedRow, DecisionRow } from '../decisions/decision-statements.js';
import { GROUP_LIMITS, GroupCommit } from '../enqueue/group-commit.js';
import type { CheckedJob } from '../enqueue/new-jobs.js';
import type { Start } from '../leases/claim-waker.js';
import { locate } from '../leases/settlement.js';
import { isLimitWrite, noteSettingsChange } from '../limits/settings-changes.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { EnqueuedRow } from '../rows/enqueue-rows.js';
import { newVersion, type StripeRow } from '../rows/entry-rows.js';
import { errorColumns } from '../rows/error-columns.js';
import { type JobIds, NO_MATCH, tokenNumber } from '../rows/job-ids.js';
import { hasNotices, type LeaseKey } from '../rows/lease-rows.js';
import type { MarkedLease } from '../rows/marks.js';
import { hasFailed, isSuspended } from '../rows/suspension.js';
import type { LocatedRow, Queries, SqlDatabase } from '../statements.js';
import { type CommitCall, groupRows, runsAlone, sizeOf, withoutConflicts } from './commit-group.js';
import { commitRows, keyOf } from './commit-rows.js';
import { type DeathNoticeParts, writeDeathNotices } from './death-notices.js';
import { STRIPES, stripesOf } from './stripes.js';

/** What other components must learn of once a commit is durable. */
export interface CommitEffects {
  readonly namespaces: ReadonlySet<string>;
  readonly starts: readonly Start[];
  readonly cancelled: readonly LeaseKey[];
}

export interface AppliedCommit extends CommitEffects {
  readonly written: readonly WrittenEntry[];
  readonly enqueued: readonly EnqueuedRow[];
}

interface AppliedGroup extends CommitEffects {
  readonly written: ReadonlyMap<CommitCall, readonly WrittenEntry[]>;
}

export interface EntryWriterParts extends DeathNoticeParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly actions: ActionRunner;
  readonly errors: Pick<DriverErrors, 'isRefusal'>;
  readonly callTimeoutMs: number;
  readonly committed: (effects: CommitEffects) => void;
}

/** How long a commit waits in memory for earlier commits of this process that share a stripe with it. */
const QUEUE_MS_MAX = 1000;
/** How long a transaction may hold its stripes while it waits for another lock, which an application may have. */
const LOCK_WAIT_MS = 100;
/** Locks that workers compete for may never be free, so the second and then every fourth attempt queues for longer. */
const LONG_LOCK_WAIT_MS = 1000;
const LONG_WAIT_EVERY = 4;
const PAUSE_MS_MAX = 2000;

/**
 * Applies each group of concurrent commits in one transaction. It first locks the stripes of their keys, because a row
 * lock cannot protect an entry that does not exist. Entries are only changed under these locks, so the versions that it
 * then reads stay valid. The exception is an entry that an application's transaction creates: that conflict is found by
 * the primary key, and rolls the group back. After a rollback, each commit is retried alone.
 */
export class EntryWriter {
  readonly #parts: EntryWriterParts;
  readonly #queue = new LockQueue(QUEUE_MS_MAX);
  readonly #groups: GroupCommit<CommitCall, CommitResult>;

  constructor(parts: EntryWriterParts) {
    this.#parts = parts;
    this.#groups = new GroupCommit({
      sizeOf,
      write: (calls) => (calls.length === 1 ? this.#writeAlone(calls[0]!) : this.#write(calls, LOCK_WAIT_MS)),
      isStatementError: (error) => error instanceof Conflict || isStatementError(error, parts.errors),
      retriesAlone: true,
      exclusiveCallsMin: STRIPES,
      namesMax: GROUP_LIMITS.rows,
      lockWaitsMax: 0,
      callTimeoutMs: parts.callTimeoutMs,
    });
  }

  /** @param jobs the jobs of all writes, in order */
  commit(change: Commit, jobs: readonly CheckedJob[]): Promise<CommitResult> {
    const deadlineMs = realTime.monotonicMs() + this.#parts.callTimeoutMs;
    return this.#groups.enqueue({ ...change, jobs, version: newVersion(), deadlineMs });
  }

  /**
   * Creates entries inside the application's transaction, without locking a stripe. The first entry is inserted before
   * anything else, so a conflict leaves nothing to undo.
   * @param session the store's session connection, if it has one
   * @returns `undefined` on a conflict
   */
  async commitIn(
    queries: Queries,
    session: Queries | undefined,
    writes: readonly EntryWrite[],
    jobs: readonly CheckedJob[],
  ): Promise<AppliedCommit | undefined> {
    const { jobIds } = this.#parts;
    const version = newVersion();
    const [first] = commitRows(writes.slice(0, 1), [], jobIds, version).puts;
    if ((await queries.run('reserveEntry', [first!])).length === 0) return undefined;
    const enqueued = await this.#enqueue(queries, session, jobs);
    const { puts, written } = commitRows(writes, enqueued, jobIds, version);
    await queries.run('createEntries', [puts]);
    return { written, enqueued, starts: enqueued, cancelled: [], namespaces: namespacesOf(writes) };
  }

  /** While another transaction blocks the commit, it pauses between attempts without stripes or a connection. */
  async #writeAlone(call: CommitCall): Promise<CommitResult[]> {
    for (let attempt = 0; realTime.monotonicMs() < call.deadlineMs; attempt++) {
      const startedAtMs = realTime.monotonicMs();
      const waitsLong = runsAlone(call) && attempt % LONG_WAIT_EVERY === 1;
      try {
        return await this.#write([call], waitsLong ? LONG_LOCK_WAIT_MS : LOCK_WAIT_MS);
      } catch (error) {
        if (error instanceof Conflict) return [{ outcome: 'conflict' }];
        if (!(error instanceof LockTimeoutError)) throw error;
      }
      // The timeout has discarded the comparison of the versions, and an outdated commit need not wait.
      const accepted = await withoutConflicts(this.#parts.database, [call]).catch(failBeforeWrite);
      if (accepted.length === 0) return [{ outcome: 'conflict' }];
      const nowMs = realTime.monotonicMs();
      const pauseMs = Math.min(2 * (nowMs - startedAtMs), PAUSE_MS_MAX, call.deadlineMs - nowMs);
      await new Promise((resolve) => realTime.setTimeout(resolve, Math.max(0, pauseMs)));
    }
    const problem = `The commit waited for another transaction for ${this.#parts.callTimeoutMs} ms (callTimeoutMs).`;
    throw new StoreFailedError('rejected', `${problem} Retry after that transaction has ended.`);
  }

  async #write(calls: readonly CommitCall[], lockWaitMs: number): Promise<CommitResult[]> {
    const { database, queues, committed } = this.#parts;
    await queues.known(queueNamesOf(calls.flatMap(({ jobs }) => jobs))).catch(failBeforeWrite);
    const stripes = stripesOf(calls.flatMap(({ writes }) => writes.map(keyOf)));
    const locks = stripes.map(({ namespace, stripe }) => `${stripe} ${namespace}`);
    const applied = await this.#queue.run(
      locks,
      () =>
        this.#swap(calls, stripes, lockWaitMs) ??
        database.transaction(async (queries) => {
          await runDeferred(queries, 'lockStripes', [stripes]);
          queries.limitLockWaits?.(lockWaitMs);
          return this.#apply(queries, stripes, calls);
        }),
    );
    if (applied !== undefined) committed(applied);
    return calls.map((call) => {
      const written = applied?.written.get(call);
      return written === undefined ? { outcome: 'conflict' } : { outcome: 'committed', written };
    });
  }

  /** Applies a lone commit of one entry, as most steps are, in one statement if the database can. */
  #swap(
    calls: readonly CommitCall[],
    stripes: readonly StripeRow[],
    lockWaitMs: number,
  ): Promise<AppliedGroup | undefined> | undefined {
    const { database, jobIds } = this.#parts;
    const call = calls[0]!;
    const [write] = call.writes;
    if (calls.length > 1 || sizeOf(call).rows > 1 || write?.ifVersion === undefined || write.value === null)
      return undefined;
    const { puts, written } = groupRows(calls, [], jobIds);
    const [mark] = markedLeases(calls, jobIds);
    return database
      .swapEntry?.({ entry: puts[0]!, ifVersion: write.ifVersion, stripe: stripes[0]!.stripe, lockWaitMs, mark })
      ?.then((isWritten) =>
        isWritten ? { written, starts: [], cancelled: [], namespaces: namespacesOf([write]) } : undefined,
      );
  }

  async #apply(
    queries: Queries,
    stripes: readonly StripeRow[],
    calls: readonly CommitCall[],
  ): Promise<AppliedGroup | undefined> {
    const { actions, jobIds } = this.#parts;
    // A commit with any of these is alone in its group.
    const { cancel, decide: decisions = [], moveToBack: moving = [] } = calls[0]!;
    const compare = async () => {
      const accepted = await withoutConflicts(queries, calls);
      if (accepted.length === 0 && calls.length === 1) throw new Conflict();
      return accepted;
    };
    // Unless they must follow a cancellation, decisions share the first round trip, and a conflict rolls them back.
    const [accepted, early] = await together(queries, compare, () => decide(queries, jobIds, cancel ? [] : decisions));
    if (accepted.length === 0) return undefined;
    const cancelled = cancel && (await actions.cancelIn(queries, cancel.ids, cancel.by));
    const decided = cancel ? await decide(queries, jobIds, decisions) : early;
    const [jobs, writes] = [accepted.flatMap((call) => call.jobs), accepted.flatMap((call) => call.writes)];
    const enqueued = await this.#enqueue(queries, undefined, jobs);
    const moved = await moveToBack(
      queries,
      moving.map((id) => jobIds.number(id)),
    );
    const marks = markedLeases(accepted, jobIds);
    if (marks.length > 0) await runDeferred(queries, 'mark', [marks]);
    const { puts, deletes, written } = groupRows(accepted, enqueued, jobIds);
    const namespaces = namespacesOf(writes);
    const counted = stripes.filter(({ namespace }) => namespaces.has(namespace));
    if (!puts.some(({ is_new }) => is_new)) await runDeferred(queries, 'writeEntries', [puts, deletes, counted]);
    else if ((await queries.run('writeEntries', [puts, deletes, counted]))[0]?.is_conflict) throw new Conflict();
    if (writes.some(isLimitWrite)) await noteSettingsChange(queries, writes);
    for (const namespace of cancelled?.noticed ?? []) namespaces.add(namespace);
    if (hasNotices(decided)) namespaces.add(NOTICES_NAMESPACE);
    if (await writeDeathNotices(queries, this.#parts, decided, { by: 'dependency' })) namespaces.add(DEATHS_NAMESPACE);
    // A job that ends or moves can unblock the next one in its ordered group.
    return { written, starts: [...enqueued, ...decided, ...moved], cancelled: cancelled?.leases ?? [], namespaces };
  }

  /** Without a session, new queues are created in the transaction, so that a rollback leaves none behind. */
  async #enqueue(
    queries: Queries,
    session: Queries | undefined,
    jobs: readonly CheckedJob[],
  ): Promise<readonly EnqueuedRow[]> {
    if (jobs.length === 0) return [];
    const queueIds = await this.#parts.queues.idsIn(queries, session, queueNamesOf(jobs));
    for (const { queue, row } of jobs) row.queue_id = queueIds.get(queue)!;
    return queries.run('enqueue', [jobs.map(({ row }) => row)]).catch((error: unknown) => {
      this.#parts.queues.forgetIfLost(error);
      throw error;
    });
  }
}

/** Rolls back what a transaction has changed. As a `HoldfastError`, it passes through the dialect unchanged. */
class Conflict extends StoreFailedError {
  constructor() {
    super('rejected', 'Another transaction wrote an entry first.');
  }
}

/** Of several marks for one lease, the last applies. */
function markedLeases(calls: readonly CommitCall[], jobIds: JobIds): MarkedLease[] {
  const marks = new Map(calls.flatMap(({ mark }) => (mark ? [[`${mark.id} ${mark.token}`, mark] as const] : [])));
  return [...marks.values()].map(({ id, token, state }) => ({
    number: jobIds.number(id),
    token: tokenNumber(token),
    is_waiting: state === 'waiting' ? 1 : 0,
  }));
}

/** Sorted, so that commits that create the same queues cannot deadlock. */
function queueNamesOf(jobs: readonly CheckedJob[]): string[] {
  return [...new Set(jobs.map(({ queue }) => queue))].sort();
}

function namespacesOf(writes: readonly EntryWrite[]): Set<string> {
  return new Set(writes.map(({ namespace }) => namespace));
}

/**
 * Applies decisions inside a transaction, and returns the jobs that changed. A decision that missed its job, because a
 * concurrent commit failed or revived it, is repeated. Skipping it would leave the job waiting for ever.
 */
async function decide(queries: Queries, jobIds: JobIds, decisions: readonly Decision[]): Promise<DecidedRow[]> {
  const decided: DecidedRow[] = [];
  let left = decisions.map((decision) => rowOf(decision, jobIds)).filter(({ number }) => number !== NO_MATCH);
  while (left.length > 0) {
    const rows = await queries.run('decide', [left]);
    decided.push(...rows);
    const changed = new Set(rows.map(({ number }) => number));
    const missed = left.filter(({ number }) => !changed.has(number));
    const located = await locate(queries, missed);
    left = missed.filter(({ number, change }) => appliesTo(change, located.get(number)));
  }
  return decided;
}

function rowOf(decision: Decision, jobIds: JobIds): DecisionRow {
  const row = { number: jobIds.number(decision.id), change: decision.to };
  return decision.to === 'fail' ? { ...row, ...errorColumns(decision.error) } : row;
}

function appliesTo(change: Decision['to'], job: LocatedRow | undefined): boolean {
  if (job === undefined) return false;
  if (hasFailed(job)) return change === 'resume' || change === 'suspend';
  return isSuspended(job) && !job.keyed && change !== 'suspend';
}

/**
 * Applies `Commit.moveToBack` inside a transaction, and returns the queues in which another job may now be first. If a
 * job was missed because it changed its state, all are moved again, which keeps their order.
 */
async function moveToBack(queries: Queries, numbers: readonly number[]): Promise<Start[]> {
  if (numbers.length === 0) return [];
  for (;;) {
    const rows = await queries.run('moveToBack', [numbers]);
    const found = new Set(rows.map(({ number }) => number));
    const missed = numbers.filter((number) => !found.has(number)).map((number) => ({ number }));
    const located = [...(await locate(queries, missed)).values()];
    if (located.every(({ state }) => state === 'completed' || state === 'cancelled')) {
      return rows.map(({ number, queue_id }) => ({ number, queue_id, waits_ms: 0 }));
    }
  }
}
