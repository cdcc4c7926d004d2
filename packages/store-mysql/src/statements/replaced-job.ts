/**
 * The tables in which a replaced job can wait. An application's transaction usually runs in REPEATABLE READ, where any
 * search but by the full primary key of an existing row locks a gap and would block other enqueues and attempts. The
 * functions in this file therefore find rows without locks first.
 */

import { deleteRows, lockJobs, ROW_COLUMNS, type WaitingRow } from '../sql/job-tables.js';
import { SqlText, sql } from '../sql/sql-text.js';
import { execute, notRolledBack, type StatementContext } from '../sql/statement-context.js';

const WAITING_TABLES = ['ready', 'scheduled'] as const;
/** The history tables, each with the column that completes its primary key. */
const HISTORY = [
  ['attempt', 'token'],
  ['act', 'id'],
  ['note', 'token'],
] as const;

interface Waiting {
  readonly table: (typeof WAITING_TABLES)[number];
  readonly row: WaitingRow;
}

/** Locks a waiting job. Returns `undefined` if the job is not waiting. */
export async function lockWaiting(db: StatementContext, number: number): Promise<Waiting | undefined> {
  // The second view finds a job that this transaction has inserted itself.
  for (const view of db.latest === undefined ? [] : [db.latest, db]) {
    const waiting = await lockAsSeen(db, view, number);
    if (waiting !== undefined) return waiting;
  }
  for (const table of WAITING_TABLES) {
    const [row] = await lockJobs<WaitingRow>(db, table, [number]);
    if (row !== undefined) return { table, row };
  }
  return undefined;
}

async function lockAsSeen(db: StatementContext, view: StatementContext, number: number): Promise<Waiting | undefined> {
  for (const table of WAITING_TABLES) {
    const select = sql`select ${ROW_COLUMNS[table]}`;
    const [seen] = await view.rows<WaitingRow>(sql`${select} from ${tableOf(table)} where number = ${number}`);
    if (seen === undefined) continue;
    const [row] = await db.rows<WaitingRow>(sql`${select} ${byKey({ table, row: seen })} for update`);
    if (row !== undefined) return { table, row };
  }
  return undefined;
}

export async function deleteWaiting(db: StatementContext, waiting: Waiting): Promise<void> {
  await db.rows(sql`delete ${tableOf(waiting.table)} ${byKey(waiting)} and ${notRolledBack(db)}`);
}

export function backdateWaiting(db: StatementContext, waiting: Waiting): Promise<void> {
  return execute(
    db,
    sql`update ${tableOf(waiting.table)} force index (primary) set expires_at_ms = least(expires_at_ms, updated_at_ms)
      where ${hasKey(waiting)} and ${notRolledBack(db)}`,
  );
}

function byKey(waiting: Waiting): SqlText {
  return sql`from ${tableOf(waiting.table)} force index (primary) where ${hasKey(waiting)}`;
}

function hasKey({ table, row: { number, queue_id, priority, rank_ms } }: Waiting): SqlText {
  if (table === 'scheduled') return sql`number = ${number}`;
  return sql`number = ${number} and queue_id = ${queue_id} and priority = ${priority} and rank_ms = ${rank_ms}`;
}

/** The job is locked, so no history is added concurrently. */
export async function deleteHistory(db: StatementContext, number: number): Promise<void> {
  for (const [table, column] of HISTORY) {
    const key = new SqlText(column);
    const from = sql`from ${tableOf(table)} where number = ${number}`;
    const rows = await db.latest?.rows<{ id: number }>(sql`select ${key} as id ${from}`);
    if (rows === undefined) await deleteRows(db, table, [number]);
    else for (const { id } of rows) await db.rows(sql`delete ${from} and ${key} = ${id} and ${notRolledBack(db)}`);
  }
}

function tableOf(name: string): SqlText {
  return new SqlText(`hf.${name}`);
}
