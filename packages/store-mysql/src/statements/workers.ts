import type { BusyWorkerRow } from '@holdfast/sql-store';
import { insertRows, updating } from '../sql/inserts.js';
import { sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { momentOf } from '../sql/statement-context.js';

export const tellWorkers: Statement<'tellWorkers'> = {
  scope: 'autocommit',
  async run(db, [process_id, workers, forgottenMs]) {
    const { atMs } = await momentOf(db);
    const row = { process_id, workers, told_at_ms: atMs };
    await insertRows(db, 'hf.crew', [row], updating(['workers', 'told_at_ms']));
    await db.rows(sql`delete from hf.crew where told_at_ms < ${atMs - forgottenMs}`);
    return [];
  },
};

export const crews: Statement<'crews'> = {
  scope: 'autocommit',
  run: (db, [processId]) =>
    db.rows<{ workers: string; told_at_ms: number }>(
      sql`select workers, told_at_ms from hf.crew where process_id <> ${processId}`,
    ),
};

type StoredBusyRow = Omit<BusyWorkerRow, 'queues'> & { readonly queues: string };

export const busyWorkers: Statement<'busyWorkers'> = {
  scope: 'autocommit',
  async run(db) {
    const rows = await db.rows<StoredBusyRow>(sql`
      select w.worker, cast(sum(w.busy) as signed) as busy, cast(json_arrayagg(w.queue) as char) as queues, max(w.leased_at_ms) as leased_at_ms, ${db.now} as at_ms
      from (
        select l.worker, q.name as queue, count(*) as busy, max(l.leased_at_ms) as leased_at_ms
        from hf.lease l join hf.queue q on q.id = l.queue_id group by l.worker, q.name) w
      group by w.worker
      union all select null, 0, '[]', 0, ${db.now}`);
    return rows.map((row) => ({ ...row, queues: JSON.parse(row.queues) as string[] }));
  },
};
