import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import { type AffectedRow, isSuspended } from '@holdfast/sql-store';
import { withoutMark } from '@holdfast/sql-store/internal';
import { deleteKeys } from '../sql/batch-deletes.js';
import { unchangedSince } from '../sql/change-snapshot.js';
import { jobEvent, writeEvents } from '../sql/event-writer.js';
import { insertRows } from '../sql/inserts.js';
import { deleteEnds } from '../sql/job-ends.js';
import {
  ANY_OF_MAX,
  anyOf,
  BY_TOKEN,
  deleteRows,
  type EndedRow,
  entryColumns,
  freeKeys,
  inOrderOf,
  insertWaiting,
  type LeaseRow,
  type LiveRow,
  lockJobs,
  numbersOf,
  recordAttempts,
  slices,
  type WaitingRow,
  type WindowKey,
} from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { endJobs, writeNotices } from '../sql/notices.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { type Change, changeOf, type Moment, momentOf, type StatementContext } from '../sql/statement-context.js';
import { wakeGroups } from '../sql/wakeups.js';
import { notAwaited } from './awaited-jobs.js';
import { newPositions } from './group-positions.js';
import { clearRunMeta } from './notes.js';
import { sizeOfEnds } from './retention.js';

interface Operator {
  readonly act: string;
  readonly actor: string;
  readonly reason: string | null;
  readonly priority?: number;
  /** The target queue of a transfer. */
  readonly toQueueId?: number;
}

async function recordActions(
  db: StatementContext,
  rows: readonly { readonly number: number; readonly queue_id: number }[],
  { atMs }: Moment,
  { act, actor, reason, priority, toQueueId }: Operator,
): Promise<void> {
  const actions = rows.map(({ number, queue_id }) => {
    const isMoved = toQueueId !== undefined;
    const queues = { from_queue_id: isMoved ? queue_id : null, to_queue_id: toQueueId ?? null };
    return { number, act, at_ms: atMs, actor, reason, priority: priority ?? null, ...queues };
  });
  await insertRows(db, 'hf.act', actions);
}

/** Matches the jobs that have not changed since a plan's snapshot. */
function planned(snapshot: string | null): SqlText {
  return unchangedSince('x.changed_in', snapshot);
}

function affectedRows(rows: readonly AffectedRow[]): AffectedRow[] {
  return rows.map(({ number, queue_id, token }) => ({ number, queue_id, token: token ?? null }));
}

/** Like `affectedRows`, for an action that has written the notices of these jobs. */
function noticedRows(rows: readonly (AffectedRow & Pick<LiveRow, 'notice_tag'>)[]): AffectedRow[] {
  const has_notice = rows.some(({ notice_tag }) => notice_tag !== null);
  return affectedRows(rows).map((row) => ({ ...row, has_notice }));
}

/** A live job that is being cancelled, with its previous state. */
type Gone = LiveRow & Partial<LeaseRow> & { readonly was: 'ready' | 'scheduled' | 'leased' };

function isLease(row: Gone): row is Gone & LeaseRow {
  return row.was === 'leased';
}

/** Cancels the jobs in the given order. */
async function cancelJobs(
  db: StatementContext,
  gone: readonly Gone[],
  change: Change,
  cause: 'operator' | 'expired',
): Promise<void> {
  const { atMs } = change;
  const leases = gone.filter(isLease);
  await recordAttempts(db, leases, atMs, () => ({ outcome: 'cancelled' }));
  await endJobs(
    db,
    change,
    gone.map((job) => ({ state: 'cancelled', job, cause })),
  );
  await deleteRows(
    db,
    'lease',
    leases.map(({ token }) => token),
    BY_TOKEN,
  );
  for (const table of ['ready', 'scheduled'] as const) {
    await deleteRows(db, table, numbersOf(gone.filter(({ was }) => was === table)));
  }
  await freeKeys(db, gone);
  const ledger = new LedgerEntry();
  for (const row of gone) {
    ledger.addJob(row, row.was, -1);
    ledger.addJob(row, 'cancelled');
  }
  await ledger.write(db, change);
  await writeEvents(
    db,
    change,
    gone.map((row) => jobEvent('cancelled', row)),
  );
}

export const cancel: Statement<'cancel'> = {
  scope: 'transaction',
  async run(db, [numbers, snapshot, actor, reason]) {
    const ready = await lockJobs<WaitingRow>(db, 'ready', numbers, planned(snapshot));
    const scheduled = await lockJobs<WaitingRow>(db, 'scheduled', numbers, planned(snapshot));
    const leases = await lockJobs<LeaseRow>(db, 'lease', numbers, planned(snapshot));
    const gone = inOrderOf<Gone>(numbers, [
      ...ready.map((row) => ({ ...row, was: 'ready' as const })),
      ...scheduled.map((row) => ({ ...row, was: 'scheduled' as const })),
      ...leases.map((row) => ({ ...row, was: 'leased' as const })),
    ]);
    if (gone.length === 0) return [];
    const change = await changeOf(db);
    await cancelJobs(db, gone, change, 'operator');
    await recordActions(db, gone, change, { act: 'cancel', actor, reason });
    return noticedRows(gone);
  },
};

/** Cancels up to `limit` each of expired ready and scheduled jobs, earliest expiry first. */
export const expireJobs: Statement<'expireJobs'> = {
  scope: 'transaction',
  async run(db, [limit]) {
    const change = await changeOf(db);
    const late = (table: 'ready' | 'scheduled') =>
      db.rows<WaitingRow>(sql`
        select x.* from ${new SqlText(`hf.${table} x force index (${table}_expiry)`)} where x.expires_at_ms <= ${change.atMs}
        order by x.expires_at_ms, x.number limit ${new SqlText(String(limit))} for update skip locked`);
    const ready = (await late('ready')).map((row) => ({ ...row, was: 'ready' as const }));
    const scheduled = (await late('scheduled')).map((row) => ({ ...row, was: 'scheduled' as const }));
    const gone = [...ready, ...scheduled].sort(
      (one, other) => (one.expires_at_ms ?? 0) - (other.expires_at_ms ?? 0) || one.number - other.number,
    );
    if (gone.length > 0) await cancelJobs(db, gone, change, 'expired');
    return noticedRows(gone);
  },
};

/** Skips failed jobs, which are dead without an attempt. Only a decision revives them. */
export const redrive: Statement<'redrive'> = {
  scope: 'transaction',
  async run(db, [numbers, snapshot, actor, reason, continuing]) {
    const where = sql`x.state = 'dead' and x.attempts > 0 and ${planned(snapshot)}`;
    const gone = await lockJobs<EndedRow>(db, 'ended', numbers, where);
    if (gone.length === 0) return [];
    const change = await changeOf(db);
    const { atMs } = change;
    const positions = await newPositions(db, inOrderOf(numbers, gone), continuing);
    const again = gone.map((row) => ({
      ...row,
      group_position: positions.get(row.number) ?? row.group_position,
      ...entryColumns(change),
      rank_ms: atMs,
      attempts: 0,
      run_at_ms: atMs,
      keyed: 0,
      expires_at_ms: null,
    }));
    await insertWaiting(db, again, () => true);
    await deleteEnds(db, gone);
    await clearRunMeta(db, numbersOf(gone));
    await writeNotices(
      db,
      change,
      inOrderOf(numbers, gone).map((job) => ({ state: 'revived', job })),
    );
    await recordActions(db, gone, change, { act: 'redrive', actor, reason });
    const ledger = new LedgerEntry();
    for (const row of gone) {
      ledger.add(row.queue_id, 'dead', -1);
      ledger.addJob(row, 'ready');
    }
    await ledger.write(db, change);
    await writeEvents(
      db,
      change,
      gone.map((row) => jobEvent('redriven', row)),
    );
    return noticedRows(gone.map(({ number, queue_id, notice_tag }) => ({ number, queue_id, notice_tag })));
  },
};

/** A job whose rank is in the future is ranked as if it were enqueued now. Suspended jobs are skipped. */
export const runNow: Statement<'runNow'> = {
  scope: 'transaction',
  async run(db, [numbers, snapshot, actor, reason]) {
    const where = sql`x.suspended_run_at_ms is null and ${planned(snapshot)}`;
    const gone = await lockJobs<WaitingRow>(db, 'scheduled', numbers, where);
    if (gone.length === 0) return [];
    const change = await changeOf(db);
    const { atMs } = change;
    const now = gone.map((row) => {
      return { ...row, ...entryColumns(change), rank_ms: Math.min(row.rank_ms, atMs), run_at_ms: atMs };
    });
    await insertWaiting(db, now, () => true);
    await deleteRows(db, 'scheduled', numbersOf(gone));
    await recordActions(db, gone, change, { act: 'runNow', actor, reason });
    const ledger = new LedgerEntry();
    for (const row of gone) {
      ledger.addJob(row, 'scheduled', -1);
      ledger.addJob(row, 'ready');
    }
    await ledger.write(db, change);
    return affectedRows(gone);
  },
};

/** Suspended jobs are skipped. */
export const reschedule: Statement<'reschedule'> = {
  scope: 'transaction',
  async run(db, [numbers, snapshot, actor, reason, runAtMs, historyMax]) {
    const ready = await lockJobs<WaitingRow>(db, 'ready', numbers, planned(snapshot));
    const where = sql`x.suspended_run_at_ms is null and ${planned(snapshot)}`;
    const scheduled = await lockJobs<WaitingRow>(db, 'scheduled', numbers, where);
    const gone = [...ready, ...scheduled];
    if (gone.length === 0) return [];
    const change = await changeOf(db);
    const { atMs } = change;
    const isLater = runAtMs > atMs;
    const moved = gone.map((row) => ({
      ...row,
      ...entryColumns(change),
      run_at_ms: Math.max(runAtMs, atMs),
      rank_ms: isLater ? runAtMs : Math.min(row.rank_ms, atMs),
    }));
    await deleteRows(db, 'ready', numbersOf(ready));
    await deleteRows(db, 'scheduled', numbersOf(scheduled));
    await insertWaiting(db, moved, () => !isLater);
    await recordActions(db, gone, change, { act: 'reschedule', actor, reason });
    await trimReschedules(db, numbersOf(gone), historyMax);
    const ledger = new LedgerEntry();
    for (const row of ready) ledger.addJob(row, 'ready', -1);
    for (const row of scheduled) ledger.addJob(row, 'scheduled', -1);
    for (const row of gone) ledger.addJob(row, isLater ? 'scheduled' : 'ready');
    await ledger.write(db, change);
    return affectedRows(gone).map((row) => ({ ...row, waits_ms: runAtMs - atMs }));
  },
};

async function trimReschedules(db: StatementContext, numbers: readonly number[], historyMax: number): Promise<void> {
  const oldest = await db.rows<{ readonly id: number }>(sql`
    select min(id) as id from hf.act force index (act_of_job) where number in (${numbers}) and act = 'reschedule'
    group by number having count(*) > ${historyMax}`);
  for (const { id } of oldest) await db.rows(sql`delete from hf.act where id = ${id}`);
}

export const lockUnchanged: Statement<'lockUnchanged'> = {
  scope: 'transaction',
  run: async (db, [numbers, snapshot]) =>
    affectedRows(await lockJobs<WaitingRow>(db, 'ready', numbers, planned(snapshot))),
};

/** Ready jobs are reinserted, because priority is part of their primary key. For plans, the job is unchanged. */
export const reprioritise: Statement<'reprioritise'> = {
  scope: 'transaction',
  async run(db, [numbers, snapshot, actor, reason, priority]) {
    const ready = await lockJobs<WaitingRow>(db, 'ready', numbers, planned(snapshot));
    const scheduled = await lockJobs<WaitingRow>(db, 'scheduled', numbers, planned(snapshot));
    const gone = [...ready, ...scheduled];
    if (gone.length === 0) return [];
    await deleteRows(db, 'ready', numbersOf(ready));
    const ranked = ready.map((row) => ({ ...row, priority }));
    await insertWaiting(db, ranked, () => true);
    for (const slice of slices(numbersOf(scheduled))) {
      await db.rows(
        sql`update hf.scheduled force index (primary) set priority = ${priority} where number in (${slice})`,
      );
    }
    await wakeGroups(db, gone);
    await recordActions(db, gone, await momentOf(db), { act: 'reprioritise', actor, reason, priority });
    return affectedRows(gone);
  },
};

/** Jobs are reinserted, because the queue is part of a ready job's primary key. Those already in it are skipped. */
export const transfer: Statement<'transfer'> = {
  scope: 'transaction',
  async run(db, [numbers, snapshot, actor, reason, queueId]) {
    const elsewhere = sql`x.queue_id <> ${queueId} and ${planned(snapshot)}`;
    const ready = queueId > 0 ? await lockJobs<WaitingRow>(db, 'ready', numbers, elsewhere) : [];
    const scheduled = queueId > 0 ? await lockJobs<WaitingRow>(db, 'scheduled', numbers, elsewhere) : [];
    const gone = [...ready, ...scheduled];
    if (gone.length === 0) return [];
    const change = await changeOf(db);
    const isReady = new Set(numbersOf(ready));
    const transferred = { queue_id: queueId, keyed: 0, debounced_since_ms: null, changed_in: change.changedIn };
    const moved = gone.map((row) => ({ ...row, ...transferred, group_position: withoutMark(row.group_position) }));
    await deleteRows(db, 'ready', numbersOf(ready));
    await deleteRows(db, 'scheduled', numbersOf(scheduled));
    await insertWaiting(db, moved, ({ number }) => isReady.has(number));
    await endWindowsOf(db, numbersOf(gone));
    for (const slice of slices(numbersOf(gone))) {
      await db.rows(sql`update hf.job force index (primary) set queue_id = ${queueId} where number in (${slice})`);
    }
    await freeKeys(db, gone);
    await recordActions(db, gone, change, { act: 'transfer', actor, reason, toQueueId: queueId });
    const ledger = new LedgerEntry();
    for (const row of gone) {
      const state = isReady.has(row.number) ? 'ready' : 'scheduled';
      ledger.addJob(row, state, -1);
      ledger.addJob({ ...row, queue_id: queueId }, state);
    }
    await ledger.write(db, change);
    return gone.map((row) => ({
      number: row.number,
      queue_id: queueId,
      was_follower: row.keyed === 1 && isSuspended(row),
    }));
  },
};

/** Deletes jobs and their history, but not their dedupe keys. */
async function forgetJobs(db: StatementContext, numbers: readonly number[]): Promise<void> {
  for (const table of ['job', 'attempt', 'act', 'note'] as const) await deleteRows(db, table, numbers);
}

/** Removes jobs in any state but `leased`. */
export const remove: Statement<'remove'> = {
  scope: 'transaction',
  async run(db, [numbers, snapshot]) {
    const ready = await lockJobs<WaitingRow>(db, 'ready', numbers, planned(snapshot));
    const scheduled = await lockJobs<WaitingRow>(db, 'scheduled', numbers, planned(snapshot));
    const ended = await lockJobs<EndedRow>(db, 'ended', numbers, planned(snapshot));
    const gone = [
      ...ready.map((row) => ({ ...row, was: 'ready' as const })),
      ...scheduled.map((row) => ({ ...row, was: 'scheduled' as const })),
      // A job that has ended holds no dedupe key, and its removal writes no notice.
      ...ended.map((row) => ({ ...row, was: row.state, keyed: 0, notice_tag: null })),
    ].sort((one, other) => one.number - other.number);
    if (gone.length === 0) return [];
    const moment = await momentOf(db);
    await deleteRows(db, 'ready', numbersOf(ready));
    await deleteRows(db, 'scheduled', numbersOf(scheduled));
    await deleteEnds(db, ended);
    await writeNotices(
      db,
      moment,
      inOrderOf(numbers, gone).map((job) => ({ state: 'removed', job })),
    );
    await endWindowsOf(db, numbersOf(gone));
    await forgetJobs(db, numbersOf(gone));
    await freeKeys(db, gone);
    const ledger = new LedgerEntry();
    for (const row of gone) ledger.addJob(row, row.was, -1);
    await ledger.write(db, moment);
    await writeEvents(
      db,
      moment,
      gone.map((row) => jobEvent('removed', row)),
    );
    return noticedRows(gone.map(({ number, queue_id, notice_tag }) => ({ number, queue_id, notice_tag })));
  },
};

/** Deletes the dedupe windows that belong to these jobs and last until `fromMs` or later. */
async function endWindowsOf(db: StatementContext, numbers: readonly number[], fromMs = 0): Promise<void> {
  for (const slice of slices(numbers)) {
    const owned = await db.rows<WindowKey>(sql`
      select straight_join w.queue_id, w.dedupe_key from hf.job j force index (primary)
      join hf.key_window w force index (primary) on w.queue_id = j.queue_id and w.dedupe_key = j.dedupe_key
      where j.number in (${slice}) and w.number = j.number and w.until_ms >= ${fromMs}`);
    for (const keys of slices(owned, ANY_OF_MAX)) {
      const matches = keys.map(
        ({ queue_id, dedupe_key }) => sql`(queue_id = ${queue_id} and dedupe_key = ${dedupe_key})`,
      );
      // A later job may have taken over a window, or be doing so in a transaction that has locked it.
      const locked = await db.rows<WindowKey>(sql`
        select queue_id, dedupe_key from hf.key_window force index (primary)
        where ${anyOf(matches)} and number in (${slice})
        for update ${fromMs === UNTIL_DELETED_MS ? sql`skip locked` : sql``}`);
      await deleteKeys(db, 'key_window', locked);
    }
  }
}

/** Retention: deletes the jobs that are still in this state and are not awaited. */
export const forget: Statement<'forget'> = {
  scope: 'transaction',
  async run(db, [numbers, state, minAgeMs, through]) {
    const isOld = minAgeMs === null ? sql`true` : sql`x.ended_at_ms <= ${db.now} - ${minAgeMs}`;
    const fits = sql`x.state = ${state} and ${isOld}`;
    const gone = await lockJobs<EndedRow>(
      db,
      'ended',
      await notAwaited(db, numbers),
      fits,
      sql`for update skip locked`,
    );
    if (gone.length === 0) return [];
    const measured = gone.map(({ end_number }) => end_number).filter((end) => end <= through);
    const bytes = await sizeOfEnds(db, measured);
    await deleteEnds(db, gone);
    await endWindowsOf(db, numbersOf(gone), UNTIL_DELETED_MS);
    await forgetJobs(db, numbersOf(gone));
    const ledger = new LedgerEntry();
    for (const row of gone) ledger.add(row.queue_id, row.state, -1);
    await ledger.write(db, await momentOf(db));
    return [{ count: gone.length, measured: measured.length, bytes }];
  },
};
