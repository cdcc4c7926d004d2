import type { EventRow } from '@holdfast/sql-store';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';

export const listenOn: Statement<'listenOn'> = {
  scope: 'autocommit',
  async run(db, [forMs]) {
    await db.rows(sql`
      update hf.listening set until_ms = greatest(until_ms, ${db.now} + ${forMs})
      where until_ms < ${db.now} + ${Math.floor(forMs / 2)}`);
    return [];
  },
};

export const lastEvent: Statement<'lastEvent'> = {
  scope: 'autocommit',
  run: (db) => db.rows<{ id: number }>(sql`select coalesce(max(id), 0) as id from hf.event`),
};

export const events: Statement<'events'> = {
  scope: 'autocommit',
  run(db, [after, seen, limit]) {
    const isNew = seen.length === 0 ? sql`` : sql`and e.id not in (${seen})`;
    return db.rows<EventRow>(sql`
      select e.*, q.name as queue from hf.event e force index (primary) straight_join hf.queue q on q.id = e.queue_id
      where e.id > ${after} ${isNew} order by e.id limit ${new SqlText(String(limit))}`);
  },
};
