import { StoreFailedError } from '@holdfast/contract';
import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import { type EnqueuedRow, isSuspended, type NewJobRow, startColumns } from '@holdfast/sql-store';
import { DEBOUNCED, LOST_QUEUE, together } from '@holdfast/sql-store/internal';
import { type IncarnationRow, IS_NEW_INCARNATION, skipUsedValues } from '../sql/counters.js';
import { writeEvents } from '../sql/event-writer.js';
import { insertNumbered, insertRows, updating } from '../sql/inserts.js';
import {
  deleteWindows,
  entryColumns,
  insertKeyChecks,
  insertWaiting,
  type WaitingRow,
  type WindowKey,
} from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import {
  type Change,
  changeOf,
  changeWith,
  LAST_INSERTED,
  type Moment,
  momentOf,
  notRolledBack,
  type StatementContext,
} from '../sql/statement-context.js';
import { backdateWaiting, deleteHistory, deleteWaiting, lockWaiting } from './replaced-job.js';

/** A new job with its number and computed times. */
interface NumberedRow extends WaitingRow {
  readonly waits_ms: number;
  readonly job: NewJobRow;
}

export const enqueue: Statement<'enqueue'> = { scope: 'transaction', run: (db, [jobs]) => enqueueJobs(db, jobs) };
export const enqueueKeyed: Statement<'enqueueKeyed'> = {
  scope: 'transaction',
  run: (db, [jobs]) => enqueueJobs(db, jobs),
};

async function enqueueJobs(db: StatementContext, jobs: readonly NewJobRow[]): Promise<EnqueuedRow[]> {
  const change = await changeForNewJobs(db, jobs);
  const [job] = jobs;
  if (db.commit !== undefined && jobs.length === 1 && job?.dedupe_key === null)
    return enqueueAndCommit(db, job, change);
  const keys = jobs.flatMap(({ queue_id, dedupe_key, key_until }) =>
    dedupe_key === null || key_until ? [] : { queue_id, dedupe_key },
  );
  const [numbers] = await together(
    db,
    () => insertJobs(db, jobs, change),
    () => endWindows(db, keys),
  );
  const rows = jobs.map((job, index) => numbered(job, numbers[index] ?? 0, change));
  await insertWaiting(db, rows, isReady);
  await holdKeys(db, rows, change);
  await openWindows(db, rows, change);
  await recordEnqueued(db, change, rows);
  return rows.map(({ number, queue_id, waits_ms }) => ({ number, queue_id, waits_ms }));
}

/**
 * Sends all rows of a single job along with the commit. Its number is unknown until then, so its state row takes it
 * from `LAST_INSERTED`. That row must therefore precede the ledger's, which generates another id.
 */
async function enqueueAndCommit(db: StatementContext, job: NewJobRow, change: Change): Promise<EnqueuedRow[]> {
  const row = numbered(job, 0, change);
  const generated = { number: LAST_INSERTED, group_position: job.group_key === null ? null : LAST_INSERTED };
  const finish = async () => {
    await insertWaiting(db, [row], isReady, generated);
    await recordEnqueued(db, change, [row]);
    db.commit?.();
  };
  const [numbers] = await together(db, () => insertJobs(db, [job], change), finish);
  return numbers.map((number) => ({ number, queue_id: row.queue_id, waits_ms: row.waits_ms }));
}

function insertJobs(db: StatementContext, jobs: readonly NewJobRow[], moment: Moment): Promise<number[]> {
  return insertNumbered(
    db,
    'hf.job',
    jobs.map((job) => jobRow(job, moment)),
  );
}

/** Like `changeOf`. It also ensures that, after a failover, the jobs get unused numbers and their queues exist. */
async function changeForNewJobs(db: StatementContext, jobs: readonly NewJobRow[]): Promise<Change> {
  const ids = [...new Set(jobs.map(({ queue_id }) => queue_id))];
  const columns = sql`, ${IS_NEW_INCARNATION}, (select count(*) from hf.queue where id in (${ids})) as queues_found`;
  const { change, row } = await changeWith<IncarnationRow & { queues_found: number }>(db, columns);
  if (row.queues_found < ids.length) await requireQueues(db, ids);
  if (row.is_new_incarnation) await skipUsedValues(db, 'job');
  return change;
}

/** An application's transaction sees the queues that it has created, but not those created since its snapshot. */
async function requireQueues(db: StatementContext, ids: readonly number[]): Promise<void> {
  const read = (from: StatementContext) =>
    from.rows<{ queue_id: number }>(sql`select id as queue_id from hf.queue where id in (${ids})`);
  const rows = [...(await read(db)), ...(await read(db.latest ?? db))];
  const found = new Set(rows.map(({ queue_id }) => queue_id));
  if (found.size < ids.length) throw new StoreFailedError('rejected', `${LOST_QUEUE}.`);
}

/** The row of the `job` table. The omitted columns belong to the state tables. */
function jobRow(job: NewJobRow, { atMs }: Moment) {
  const {
    priority,
    delay_ms,
    starts_at_ms,
    expires_in_ms,
    key_for_ms,
    key_until,
    group_key,
    cost,
    debounce_ms,
    suspended,
    notice_tag,
    ...columns
  } = job;
  const cloned_from = debounce_ms === null ? null : DEBOUNCED;
  return Object.assign(columns, { enqueued_at_ms: atMs, meta_of_ms: atMs, cloned_from });
}

/**
 * A start time in the past means now.
 * @param sinceMs the time of the first debounced call
 */
function numbered(job: NewJobRow, number: number, change: Change, sinceMs = change.atMs): NumberedRow {
  const { atMs } = change;
  const requestedMs = job.starts_at_ms === null ? atMs + job.delay_ms : Math.max(job.starts_at_ms, atMs);
  const runAtMs = job.debounce_ms === null ? requestedMs : Math.min(requestedMs, sinceMs + job.debounce_ms);
  const start = startColumns(runAtMs, job.suspended);
  return {
    number,
    queue_id: job.queue_id,
    name: job.name,
    priority: job.priority,
    rank_ms: runAtMs,
    attempts: 0,
    debounced_since_ms: job.debounce_ms === null ? null : sinceMs,
    keyed: job.dedupe_key === null || job.key_until ? 0 : 1,
    group_key: job.group_key,
    group_position: null,
    cost: job.cost,
    notice_tag: job.notice_tag,
    expires_at_ms: job.expires_in_ms === null ? null : atMs + job.expires_in_ms,
    waits_ms: start.run_at_ms - atMs,
    job,
    // V8 builds an object much more slowly if properties follow a spread.
    ...start,
    ...entryColumns(change),
  };
}

function isReady(row: WaitingRow): boolean {
  return (row as NumberedRow).waits_ms <= 0;
}

async function holdKeys(db: StatementContext, rows: readonly NumberedRow[], { atMs }: Moment): Promise<void> {
  const holders = rows.flatMap(({ number, queue_id, job: { dedupe_key, key_for_ms, key_until } }) =>
    dedupe_key === null || key_until
      ? []
      : [{ number, queue_id, dedupe_key, until_ms: key_for_ms === null ? 0 : atMs + key_for_ms }],
  );
  await insertRows(db, 'hf.key_holder', holders);
  const followers = new Set(rows.filter(isSuspended).map(({ number }) => number));
  await insertKeyChecks(
    db,
    holders.filter(({ number }) => followers.has(number)),
  );
}

async function openWindows(db: StatementContext, rows: readonly NumberedRow[], { atMs }: Moment): Promise<void> {
  const windows = rows.flatMap(({ number, queue_id, job: { dedupe_key, key_for_ms, key_until } }) => {
    if (key_until === undefined) return [];
    const until_ms = key_for_ms === null ? UNTIL_DELETED_MS : atMs + key_for_ms;
    return { queue_id, dedupe_key, number: key_until === 'deleted' ? number : -number, until_ms };
  });
  await insertRows(db, 'hf.key_window', windows, updating(['number', 'until_ms']));
}

/**
 * Deletes the expired windows of keys that a live job now holds. A locked window is being written by an uncommitted
 * ack, or deleted by the sweep, so it is skipped.
 */
function endWindows(db: StatementContext, keys: readonly WindowKey[]): Promise<void> {
  return deleteWindows(
    db,
    keys.map(
      ({ queue_id, dedupe_key }) =>
        sql`(queue_id = ${queue_id} and dedupe_key = ${dedupe_key} and until_ms <= ${db.now})`,
    ),
  );
}

async function recordEnqueued(db: StatementContext, moment: Moment, rows: readonly NumberedRow[]): Promise<void> {
  const ledger = new LedgerEntry();
  const sums = new Map<number, number>();
  for (const row of rows) {
    ledger.add(row.queue_id, 'total_enqueued');
    ledger.addJob(row, isReady(row) ? 'ready' : 'scheduled');
    sums.set(row.queue_id, (sums.get(row.queue_id) ?? 0) + 1);
  }
  await ledger.write(db, moment);
  const queues = [...sums].sort(([one], [other]) => one - other);
  await writeEvents(
    db,
    moment,
    queues.map(([queue_id, count]) => ({ kind: 'enqueued', queue_id, count })),
  );
}

export const holdWaiting: Statement<'holdWaiting'> = {
  scope: 'transaction',
  async run(db, [numbers]) {
    const { atMs } = await momentOf(db);
    const held: EnqueuedRow[] = [];
    for (const number of numbers) {
      const row = (await lockWaiting(db, number))?.row;
      if (row?.keyed) held.push({ number, queue_id: row.queue_id, waits_ms: row.run_at_ms - atMs });
    }
    return held;
  },
};

export const backdateExpiry: Statement<'backdateExpiry'> = {
  scope: 'transaction',
  async run(db, [numbers]) {
    const { atMs } = await momentOf(db);
    const expired: { number: number }[] = [];
    for (const number of numbers) {
      const waiting = await lockWaiting(db, number);
      if (waiting === undefined || Number(waiting.row.expires_at_ms ?? Infinity) > atMs) continue;
      await backdateWaiting(db, waiting);
      expired.push({ number });
    }
    return expired;
  },
};

export const replace: Statement<'replace'> = {
  scope: 'transaction',
  async run(db, [[job], number, keepsSince]) {
    const change = await changeOf(db);
    const was = await lockWaiting(db, number);
    // A transfer or a redrive leaves a job waiting without its dedupe key.
    if (was === undefined || Number(was.row.keyed) === 0 || was.row.queue_id !== job.queue_id) return [];
    const sinceMs = (keepsSince ? was.row.debounced_since_ms : null) ?? change.atMs;
    const row = numbered({ ...job, suspended: isSuspended(was.row) }, number, change, sinceMs);
    await deleteWaiting(db, was);
    await rewriteJob(db, row, change);
    await insertWaiting(db, [row], isReady);
    const ledger = new LedgerEntry();
    ledger.addJob(was.row, was.table, -1);
    ledger.addJob(row, isReady(row) ? 'ready' : 'scheduled');
    await ledger.write(db, change);
    return [{ number, queue_id: job.queue_id, waits_ms: row.waits_ms }];
  },
};

/** Overwrites the job and deletes its history. */
async function rewriteJob(db: StatementContext, { number, job }: NumberedRow, moment: Moment): Promise<void> {
  const columns = Object.entries(jobRow(job, moment)).map(([column, value]) => sql`${new SqlText(column)} = ${value}`);
  await db.rows(sql`
    update hf.job set ${joined(columns, ', ')}, run_meta = null where number = ${number} and ${notRolledBack(db)}`);
  const untilMs = job.key_for_ms === null ? 0 : moment.atMs + job.key_for_ms;
  await db.rows(sql`update hf.key_holder set until_ms = ${untilMs} where number = ${number} and ${notRolledBack(db)}`);
  if (job.dedupe_key !== null) await endWindows(db, [{ queue_id: job.queue_id, dedupe_key: job.dedupe_key }]);
  await deleteHistory(db, number);
}

export const clone: Statement<'clone'> = {
  scope: 'transaction',
  async run(db, [[job], cloned_from, actor, reason]) {
    const change = await changeForNewJobs(db, [job]);
    const [number = 0] = await insertNumbered(db, 'hf.job', [{ ...jobRow(job, change), cloned_from }]);
    const row = numbered(job, number, change);
    await insertWaiting(db, [row], isReady);
    await insertRows(db, 'hf.act', [{ number, act: 'clone', at_ms: change.atMs, actor, reason }]);
    await recordEnqueued(db, change, [row]);
    return [{ number, queue_id: row.queue_id }];
  },
};
