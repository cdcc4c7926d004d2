import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';
import { timed } from '../../runner/rounds.js';
import { uniqueName } from '../../runner/temporary-store.js';

export const CHUNK_SIZE = 100;
export const CONNECTIONS = 10;
const ENQUEUE_JOBS = 1000;
const POLL_MS = 5;

export interface Row {
  readonly id: number;
  readonly title: string;
}

/** The queue under test. */
export interface RowQueue {
  enqueue(rows: readonly Row[]): Promise<unknown>;
  /** Refreshes the query planner's statistics, which autovacuum has no time to do in a short run. */
  analyze(): Promise<void>;
  /** Starts a worker, and returns a function that stops it. */
  work(insert: (rows: readonly Row[]) => Promise<void>): Promise<() => Promise<void>>;
  /** Whether the completion of every job is stored. */
  isDone(): Promise<boolean>;
}

/** Returns the jobs per second at which a worker drains a backlog, after a warm-up with a quarter of that. */
export async function insertRate(url: string, queue: RowQueue, jobs: number): Promise<number> {
  const pool = new pg.Pool({ connectionString: url, max: CONNECTIONS });
  const table = uniqueName();
  await pool.query(`create table ${table} (id int primary key, title text not null)`);
  try {
    await drainMs(pool, table, queue, Math.ceil(jobs / 4));
    await pool.query(`truncate ${table}`);
    return (1000 * jobs) / (await drainMs(pool, table, queue, jobs));
  } finally {
    await pool.query(`drop table ${table}`);
    await pool.end();
  }
}

/** The primary key fails the run if a job is repeated. */
async function drainMs(pool: pg.Pool, table: string, queue: RowQueue, jobs: number): Promise<number> {
  const all = Array.from({ length: jobs }, (_, id) => ({ id, title: `Page ${id}` }));
  for (let from = 0; from < jobs; from += ENQUEUE_JOBS) await queue.enqueue(all.slice(from, from + ENQUEUE_JOBS));
  await queue.analyze();
  const one = { name: 'one', text: `insert into ${table} values ($1, $2)` };
  const many = { name: 'many', text: `insert into ${table} select * from unnest($1::int[], $2::text[])` };
  let inserted = 0;
  const failures: unknown[] = [];
  const insert = async (rows: readonly Row[]): Promise<void> => {
    const columns = [rows.map(({ id }) => id), rows.map(({ title }) => title)];
    const query: pg.QueryConfig = rows.length === 1 ? { ...one, values: columns.flat() } : { ...many, values: columns };
    await pool.query(query).catch((error: unknown) => failures.push(error));
    inserted += rows.length;
  };
  let stop: (() => Promise<void>) | undefined;
  const ms = await timed(async () => {
    stop = await queue.work(insert);
    while (inserted < jobs || !(await queue.isDone())) await pause(POLL_MS);
  });
  await stop?.();
  if (failures.length > 0) throw failures[0];
  return ms;
}
