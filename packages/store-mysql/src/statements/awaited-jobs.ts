import type { EndRow } from '@holdfast/sql-store';
import { forgetWhere } from '../sql/batch-deletes.js';
import { insertRows, updating } from '../sql/inserts.js';
import { slices } from '../sql/job-tables.js';
import { sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { momentOf, type StatementContext } from '../sql/statement-context.js';

export const holdAwaited: Statement<'holdAwaited'> = {
  scope: 'transaction',
  async run(db, [numbers, process_id, forMs]) {
    const until_ms = (await momentOf(db)).atMs + forMs;
    const rows = numbers.toSorted((one, other) => one - other).map((number) => ({ number, process_id, until_ms }));
    await insertRows(db, 'hf.awaited', rows, updating(['until_ms']));
    return [];
  },
};

export const releaseAwaited: Statement<'releaseAwaited'> = {
  scope: 'transaction',
  async run(db, [numbers, processId]) {
    for (const slice of slices(numbers)) {
      await db.rows(sql`delete from hf.awaited where number in (${slice}) and process_id = ${processId}`);
    }
    return [];
  },
};

export const forgetAwaited: Statement<'forgetAwaited'> = forgetWhere('awaited', (db) => sql`until_ms < ${db.now}`);

export const ends: Statement<'ends'> = {
  scope: 'autocommit',
  run: (db, [numbers]) =>
    db.rows<EndRow>(sql`
      select e.number, q.name as queue, e.state, e.result_text, e.result_bytes, e.result_size,
        a.error_class, a.error_message, a.error_stack, a.error_details
      from hf.ended e force index (ended_number) straight_join hf.queue q on q.id = e.queue_id
      left join hf.attempt a on e.state <> 'completed' and a.number = e.number
        and a.token = (select max(x.token) from hf.attempt x where x.number = e.number)
      where e.number in (${numbers})`),
};

/** Filters out the jobs that a process is waiting for. */
export async function notAwaited(db: StatementContext, numbers: readonly number[]): Promise<number[]> {
  const left = new Set(numbers);
  for (const slice of slices(numbers)) {
    const held = sql`select number from hf.awaited where number in (${slice}) and until_ms >= ${db.now}`;
    for (const { number } of await db.rows<{ number: number }>(held)) left.delete(number);
  }
  return [...left];
}
