import { JOB_STATES } from '@holdfast/contract';
import { snapshotText, type VisibleChangeRow } from '../sql/change-snapshot.js';
import { BY_ID, deleteRows } from '../sql/job-tables.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import type { StatementContext } from '../sql/statement-context.js';
import { COUNTED, type CountedRow, sums } from './queues.js';

export const snapshot: Statement<'snapshot'> = {
  scope: 'autocommit',
  run: async (db) => [{ snapshot: await snapshotOf(db) }],
};

/**
 * A single statement, so that both tables are read consistently. Without the cast, the union would yield a decimal,
 * which the driver returns as a string.
 */
async function snapshotOf(db: StatementContext): Promise<string> {
  const rows = await db.rows<VisibleChangeRow>(sql`
    select below as id, still_open, 1 as is_bound, cast(@@auto_increment_increment as signed) as increment
    from hf.settled_changes union all select id, null, 0, 0 from hf.job_change`);
  return snapshotText(rows);
}

/** False for a forged snapshot, or one from after a restored backup. */
export const hasBeen: Statement<'hasBeen'> = {
  scope: 'autocommit',
  async run(db, [end]) {
    const [row] = await db.rows<{ number: number }>(sql`
      select greatest(s.below, coalesce((select max(id) + 1 from hf.job_change), 0)) as number from hf.settled_changes s`);
    return [{ has_been: BigInt(end) <= BigInt(row?.number ?? 0) }];
  },
};

export const plannedCounts: Statement<'plannedCounts'> = {
  scope: 'snapshot',
  async run(db, [queueId]) {
    const which = queueId === null ? sql`q.name not like 'holdfast.%'` : sql`q.id = ${queueId}`;
    const rows = await db.rows<CountedRow & { readonly name: string }>(sql`
      select q.name, s.* from hf.queue q join (select queue_id, ${sums(JOB_STATES)} from ${COUNTED} group by queue_id) s
        on s.queue_id = q.id where ${which}`);
    const counts = rows.flatMap((row) => JOB_STATES.map((state) => [row.name, state, row[state]] as const));
    return [{ snapshot: await snapshotOf(db), counts: counts.filter(([, , count]) => count > 0) }];
  },
};

/**
 * An auto-increment id is assigned microseconds before its row exists. This many seconds after an id was seen, every
 * lower id either has its row or never will.
 */
const SETTLED_AFTER_S = 5;
/** Changes per batch. */
const CHANGES_MAX = 10_000;

interface SettledRow {
  readonly next_below: number;
}

/**
 * Deletes the `job_change` rows of finished transactions. An open transaction is recognized because READ UNCOMMITTED
 * sees its row while `skip locked` skips it.
 */
export const catchUp: Statement<'catchUp'> = {
  scope: 'readUncommitted',
  hasWork: async (db) => (await settledRows(db, sql``)).length > 0,
  async run(db) {
    const [settled] = await settledRows(db, sql`for update skip locked`);
    if (settled === undefined) return [{ more: false, is_blocked: true }];
    const stored = await changesBelow(db, settled.next_below, sql`limit ${new SqlText(String(CHANGES_MAX))}`);
    const isAll = stored.length < CHANGES_MAX;
    const below = isAll ? settled.next_below : (stored.at(-1) ?? 0) + 1;
    const ended = await changesBelow(db, below, sql`for update skip locked`);
    const hasEnded = new Set(ended);
    const open = stored.filter((number) => !hasEnded.has(number)).join(',');
    await deleteRows(db, 'job_change', ended, BY_ID);
    await db.rows(sql`update hf.settled_changes set below = ${below}, still_open = ${open}`);
    if (isAll) await recordNextBound(db);
    return [{ more: !isAll }];
  },
};

function settledRows(db: StatementContext, lock: SqlText): Promise<readonly SettledRow[]> {
  return db.rows<SettledRow>(
    sql`select next_below from hf.settled_changes where seen_at_s <= unix_timestamp() - ${SETTLED_AFTER_S} ${lock}`,
  );
}

async function changesBelow(db: StatementContext, below: number, rest: SqlText): Promise<number[]> {
  const rows = await db.rows<{ id: number }>(
    sql`select id from hf.job_change force index (primary) where id < ${below} order by id ${rest}`,
  );
  return rows.map(({ id }) => id);
}

/** Records the bound for the next run. */
async function recordNextBound(db: StatementContext): Promise<void> {
  const [last] = await db.rows<{ id: number | null }>(sql`select max(id) as id from hf.job_change`);
  await db.rows(sql`
    update hf.settled_changes set next_below = greatest(below, ${(last?.id ?? 0) + 1}), seen_at_s = unix_timestamp()`);
}
