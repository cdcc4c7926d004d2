/**
 * What a replace removes. A caller's transaction is REPEATABLE READ as a rule. There a search by anything but the whole primary key of an existing row locks a gap,
 * and until the transaction ends nobody could make a job ready or note an attempt. So rows are first looked up among what is committed, without a lock.
 */

import { deleteRows, lockJobs, type WaitingRow } from '../sql/job-tables.js';
import { SqlText, sql } from '../sql/sql-text.js';
import { notUndone, type Work } from '../sql/step-context.js';

const PLACES = ['ready', 'scheduled'] as const;
/** Tables, each with the column that completes its key. */
const HISTORY = [
  ['attempt', 'token'],
  ['act', 'id'],
  ['note', 'token'],
] as const;

interface Waiting {
  readonly place: (typeof PLACES)[number];
  readonly row: WaitingRow;
}

/** `undefined` where the job does not wait. */
export async function lockWaiting(work: Work, number: number): Promise<Waiting | undefined> {
  // Only the transaction itself sees a job that it has stored.
  for (const view of work.latest === undefined ? [] : [work.latest, work]) {
    const waiting = await lockAsSeen(work, view, number);
    if (waiting !== undefined) return waiting;
  }
  for (const place of PLACES) {
    const [row] = await lockJobs<WaitingRow>(work, place, [number]);
    if (row !== undefined) return { place, row };
  }
  return undefined;
}

async function lockAsSeen(work: Work, view: Work, number: number): Promise<Waiting | undefined> {
  for (const place of PLACES) {
    const [seen] = await view.rows<WaitingRow>(sql`select * from ${tableOf(place)} where number = ${number}`);
    if (seen === undefined) continue;
    const [row] = await work.rows<WaitingRow>(sql`select * ${byKey({ place, row: seen })} for update`);
    if (row !== undefined) return { place, row };
  }
  return undefined;
}

export async function deleteWaiting(work: Work, waiting: Waiting): Promise<void> {
  await work.rows(sql`delete ${tableOf(waiting.place)} ${byKey(waiting)} and ${notUndone(work)}`);
}

function byKey({ place, row: { number, queue_id, priority, rank_ms } }: Waiting): SqlText {
  const from = sql`from ${tableOf(place)} force index (primary) where number = ${number}`;
  if (place === 'scheduled') return from;
  return sql`${from} and queue_id = ${queue_id} and priority = ${priority} and rank_ms = ${rank_ms}`;
}

/** The job is locked, so nothing is added meanwhile. */
export async function deleteHistory(work: Work, number: number): Promise<void> {
  for (const [table, column] of HISTORY) {
    const key = new SqlText(column);
    const from = sql`from ${tableOf(table)} where number = ${number}`;
    const rows = await work.latest?.rows<{ id: number }>(sql`select ${key} as id ${from}`);
    if (rows === undefined) await deleteRows(work, table, [number]);
    else for (const { id } of rows) await work.rows(sql`delete ${from} and ${key} = ${id} and ${notUndone(work)}`);
  }
}

function tableOf(name: string): SqlText {
  return new SqlText(`hf.${name}`);
}
