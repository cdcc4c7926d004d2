import { insertNumbered } from '../sql/inserts.js';
import { deleteRows, type EndedRow, NO_JOB } from '../sql/job-tables.js';
import { sql } from '../sql/sql-text.js';
import type { StepContext } from '../sql/step-context.js';

/**
 * Draws a position behind all existing jobs for each of the jobs that has a group and is in one of the queues.
 * @returns the positions by job number
 */
export async function newPositions(
  db: StepContext,
  jobs: readonly EndedRow[],
  queues: readonly string[],
): Promise<ReadonlyMap<number, number>> {
  const grouped = jobs.filter(({ group_key }) => group_key !== null);
  if (grouped.length === 0 || queues.length === 0) return new Map();
  const rows = await db.rows<{ id: number }>(sql`select id from hf.queue where name in (${queues})`);
  const queueIds = new Set(rows.map(({ id }) => id));
  const moved = grouped.filter(({ queue_id }) => queueIds.has(queue_id));
  // Only an insert advances the counter of job numbers.
  const positions = await insertNumbered(
    db,
    'hf.job',
    moved.map(() => NO_JOB),
  );
  await deleteRows(db, 'job', positions);
  return new Map(moved.map(({ number }, index) => [number, positions[index]!]));
}
