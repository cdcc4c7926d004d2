import { NEVER_MS, type OverdueRow } from '@holdfast/sql-store';
import { deleteBatch, forgetWhere } from '../sql/batch-deletes.js';
import { ATTEMPT_LIMIT, deleteRows, insertWaiting, type WaitingRow } from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { atMost, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { changeOf, momentOf, type StatementContext } from '../sql/statement-context.js';
import { DUE_CORRECTIONS } from './corrections.js';

interface FirstTimes {
  readonly at_ms: number;
  readonly due_at_ms: number | null;
  readonly lease_ends_at_ms: number | null;
  readonly ready_expires_at_ms: number | null;
  readonly scheduled_expires_at_ms: number | null;
  readonly to_fold: number;
  readonly to_catch_up: number;
  readonly has_key_checks: number;
  readonly has_corrections: number;
}

/** The leader runs this on every sweep, so it reads only indexes and small tables. */
export const look: Statement<'look'> = {
  scope: 'autocommit',
  async run(db) {
    const rows = await db.rows<FirstTimes>(sql`
      select ${db.now} as at_ms, (select min(run_at_ms) from hf.scheduled where run_at_ms < ${NEVER_MS}) as due_at_ms,
        (select min(deadline_ms) from hf.lease) as lease_ends_at_ms,
        (select min(expires_at_ms) from hf.ready where expires_at_ms is not null) as ready_expires_at_ms,
        (select min(expires_at_ms) from hf.scheduled where expires_at_ms is not null) as scheduled_expires_at_ms,
        exists (select 1 from hf.ledger) or exists (select 1 from hf.entry_ledger) as to_fold,
        exists (select 1 from hf.job_change) as to_catch_up,
        exists (select 1 from hf.key_check force index (key_check_of_job) where number is null) as has_key_checks,
        exists (select 1 from ${DUE_CORRECTIONS}) as has_corrections`);
    return rows.map((row) => {
      const inMs = (...times: readonly (number | null)[]) => {
        const known = times.filter((time) => time !== null);
        return known.length === 0 ? null : Math.min(...known) - row.at_ms;
      };
      return {
        at_ms: row.at_ms,
        due_in_ms: inMs(row.due_at_ms),
        lease_ends_in_ms: inMs(row.lease_ends_at_ms),
        job_expires_in_ms: inMs(row.ready_expires_at_ms, row.scheduled_expires_at_ms),
        to_fold: Number(row.to_fold) === 1,
        to_catch_up: Number(row.to_catch_up) === 1,
        has_key_checks: Number(row.has_key_checks) === 1,
        has_corrections: Number(row.has_corrections) === 1,
      };
    });
  },
};

/** Makes a batch of due jobs ready. Expired jobs are left to `expireJobs`. */
export const promote: Statement<'promote'> = {
  scope: 'transaction',
  async run(db, [limit]) {
    const change = await changeOf(db);
    const due = await db.rows<WaitingRow>(sql`
      select s.* from hf.scheduled s force index (scheduled_due)
      where s.run_at_ms <= ${change.atMs} and (s.expires_at_ms is null or s.expires_at_ms > ${change.atMs})
      order by s.run_at_ms, s.number ${atMost(limit)} for update skip locked`);
    if (due.length === 0) return [];
    const moved = due.map((row) => ({ ...row, updated_at_ms: row.run_at_ms, changed_in: change.changedIn }));
    await insertWaiting(db, moved, () => true);
    await deleteRows(
      db,
      'scheduled',
      due.map(({ number }) => number),
    );
    const ledger = new LedgerEntry();
    const counts = new Map<number, number>();
    for (const row of due) {
      ledger.addJob(row, 'scheduled', -1);
      ledger.addJob(row, 'ready');
      counts.set(row.queue_id, (counts.get(row.queue_id) ?? 0) + 1);
    }
    await ledger.write(db, change);
    return [...counts].map(([queue_id, count]) => ({ queue_id, count }));
  },
};

/** Finds the leases without locks first. Deadlines are not indexed, so a locking scan would block every lease. */
export const overdueLeases: Statement<'overdueLeases'> = {
  scope: 'transaction',
  async run(db, [limit]) {
    const { atMs } = await momentOf(db);
    const found = await db.rows<Pick<OverdueRow, 'token' | 'attempts' | 'attempt_limit'>>(sql`
      select l.token, l.attempts, ${ATTEMPT_LIMIT} from (
        select token, number, attempts, deadline_ms from hf.lease where deadline_ms <= ${atMs}
        order by deadline_ms, token ${atMost(limit)}) l
      left join hf.job j force index (primary) on j.number = l.number order by l.deadline_ms, l.token`);
    if (found.length === 0) return [];
    const tokens = found.map(({ token }) => token);
    const rows = await db.rows<Omit<OverdueRow, 'attempts' | 'attempt_limit' | 'at_ms'>>(sql`
      select l.number, l.token, l.worker, l.keyed, l.lease_ms, ${atMs} - l.deadline_ms as late_ms
      from hf.lease l force index (primary)
      where l.token in (${tokens}) and l.deadline_ms <= ${atMs} order by l.token for update skip locked`);
    const locked = new Map(rows.map((row) => [row.token, row]));
    return found
      .filter(({ token }) => locked.has(token))
      .map((lease) => ({ ...locked.get(lease.token)!, ...lease, at_ms: atMs }));
  },
};

export const forgetEvents: Statement<'forgetEvents'> = forgetWhere(
  'event',
  ({ now }, [keptMs]) => sql`at_ms < ${now} - ${keptMs}`,
);

export const forgetLeaseExpiries: Statement<'forgetLeaseExpiries'> = {
  scope: 'transaction',
  hasWork: async (db, [kept]) => (await newestOldExpiry(db, kept)).length > 0,
  async run(db, [kept]) {
    const [last] = await newestOldExpiry(db, kept);
    return last === undefined ? [] : deleteBatch(db, 'lease_expiry', sql`id <= ${last.id}`);
  },
};

function newestOldExpiry(db: StatementContext, kept: number) {
  return db.rows<{ id: number }>(
    sql`select id from hf.lease_expiry order by id desc limit 1 offset ${new SqlText(String(kept))}`,
  );
}
