import {
  type Commit,
  type CommitResult,
  type EntryWrite,
  StoreFailedError,
  type WrittenEntry,
} from '@holdfast/contract';
import { DEATHS_NAMESPACE } from '@holdfast/contract/internal';
import { matchesVersion, NOTICES_NAMESPACE } from '@holdfast/contract/rules';
import type { ActionRunner } from '../actions/action-runner.js';
import { failBeforeWrite } from '../connection/call-failure.js';
import { LockQueue } from '../connection/lock-queue.js';
import { decide } from '../decisions/decisions.js';
import type { CheckedJob } from '../enqueue/new-jobs.js';
import type { Start } from '../leases/claim-waker.js';
import { isLimitWrite, noteSettingsChange } from '../limits/settings-changes.js';
import type { QueueRegistry } from '../queue-registry.js';
import type { EnqueuedRow } from '../rows/enqueue-rows.js';
import { newVersion, type StripeRow } from '../rows/entry-rows.js';
import type { JobIds } from '../rows/job-ids.js';
import { hasNotices, type LeaseKey } from '../rows/lease-rows.js';
import type { Queries, SqlDatabase } from '../statements.js';
import { commitRows, keyOf } from './commit-rows.js';
import { writeDeathNotices } from './death-notices.js';
import { moveToBack } from './move-to-back.js';
import { stripesOf } from './stripes.js';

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

export interface EntryWriterParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
  readonly actions: ActionRunner;
  readonly committed: (effects: CommitEffects) => void;
}

/** How long a commit waits in memory for earlier commits of this process that share a stripe with it. */
const QUEUE_MS_MAX = 1000;

/**
 * Applies each commit in one transaction. The transaction first locks the stripes of its keys, because a row lock
 * cannot protect an entry that does not exist. Entries are only changed under these locks, so the versions that it then
 * reads stay valid, and a conflict is found before anything is written. The exception is an entry that an application's
 * transaction creates: that conflict is found by the primary key, and rolls the commit back.
 */
export class EntryWriter {
  readonly #parts: EntryWriterParts;
  readonly #queue = new LockQueue(QUEUE_MS_MAX);

  constructor(parts: EntryWriterParts) {
    this.#parts = parts;
  }

  /** @param jobs the jobs of all writes, in order */
  async commit(change: Commit, jobs: readonly CheckedJob[]): Promise<CommitResult> {
    const { database, queues, committed } = this.#parts;
    await queues.known(queueNamesOf(jobs)).catch(failBeforeWrite);
    const stripes = stripesOf(change.writes.map(keyOf));
    const locks = stripes.map(({ namespace, stripe }) => `${stripe} ${namespace}`);
    const applied = await this.#queue
      .run(locks, () => database.transaction((queries) => this.#apply(queries, stripes, change, jobs)))
      .catch((error: unknown) => {
        if (!(error instanceof LateConflict)) throw error;
      });
    if (applied === undefined) return { outcome: 'conflict' };
    committed(applied);
    return { outcome: 'committed', written: applied.written };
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

  async #apply(
    queries: Queries,
    stripes: readonly StripeRow[],
    change: Commit,
    jobs: readonly CheckedJob[],
  ): Promise<AppliedCommit | undefined> {
    const { actions, jobIds } = this.#parts;
    const { writes, cancel } = change;
    await queries.run('lockStripes', [stripes]);
    if (!(await versionsMatch(queries, writes))) return undefined;
    const cancelled = cancel && (await actions.cancelIn(queries, cancel.ids, cancel.by));
    const decided = await decide(queries, jobIds, change.decide ?? []);
    const enqueued = await this.#enqueue(queries, undefined, jobs);
    const moved = await moveToBack(queries, change.moveToBack?.map((id) => jobIds.number(id)) ?? []);
    const { puts, deletes, written } = commitRows(writes, enqueued, jobIds);
    const [outcome] = await queries.run('writeEntries', [puts, deletes, stripes]);
    if (outcome?.is_conflict) throw new LateConflict();
    if (writes.some(isLimitWrite)) await noteSettingsChange(queries, writes);
    const namespaces = namespacesOf(writes);
    if (cancelled?.hasNotices || hasNotices(decided)) namespaces.add(NOTICES_NAMESPACE);
    if (await writeDeathNotices(queries, jobIds, decided)) namespaces.add(DEATHS_NAMESPACE);
    // A job that ends or moves can unblock the next one in its ordered group.
    const starts = [...enqueued, ...decided, ...moved];
    return { written, enqueued, starts, cancelled: cancelled?.leases ?? [], namespaces };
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

/** Rolls back a commit that has already changed jobs. As a `HoldfastError`, it passes through the dialect unchanged. */
class LateConflict extends StoreFailedError {
  constructor() {
    super('rejected', 'Another transaction created the entry first.');
  }
}

async function versionsMatch(queries: Queries, writes: readonly EntryWrite[]): Promise<boolean> {
  const conditional = writes.filter(({ ifVersion }) => ifVersion !== undefined);
  if (conditional.length === 0) return true;
  const rows = await queries.run('entryVersions', [conditional.map(keyOf)]);
  const versions = new Map(rows.map(({ position, version }) => [position, version]));
  return conditional.every((write, position) => matchesVersion(write, versions.get(position)));
}

/** Sorted, so that commits that create the same queues cannot deadlock. */
function queueNamesOf(jobs: readonly CheckedJob[]): string[] {
  return [...new Set(jobs.map(({ queue }) => queue))].sort();
}

function namespacesOf(writes: readonly EntryWrite[]): Set<string> {
  return new Set(writes.map(({ namespace }) => namespace));
}
