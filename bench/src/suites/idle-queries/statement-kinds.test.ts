import { expect, it } from 'vitest';
import { kindOf } from './statement-kinds.js';

it.each([
  ['select h.queue_id\n  from s.queue q straight_join s.ready h force index (ready_number)', 'polls for jobs'],
  [
    'with gone as (delete from s.ready where …), leased as (insert into "s".lease (number) select 1) select 1',
    'polls for jobs',
  ],
  ['select m.at_ms, (select min(run_at_ms) from s.scheduled) - m.at_ms as due_in_ms', 'polls for due work'],
  ['select get_lock(?, 0) as leads', 'leader election'],
  ['select 1', 'health check'],
  ['delete from s.crew where told_at_ms < ?', 'reports workers'],
  ['select id from `s`.event where at_ms < ? limit 1', 'deletes old rows'],
  ['select 2', 'other'],
])('classifies %s as "%s"', (text, kind) => {
  expect(kindOf(text)).toBe(kind);
});
