import { ENDING_OVERDUE } from './sweep.js';

const LIVE =
  'hf.lease l join unnest($1::int8[], $2::int8[]) as g(number, token) on l.number = g.number and l.token = g.token';

export const HOLD_LEASES = `
with held as materialized (select l.number from ${LIVE} for no key update of l skip locked)
select l.number, l.token, l.number not in (select number from held) as is_locked from ${LIVE}`;

/** The weakest lock: a delete is in its way, but no note and no extension. Who deletes a row cannot be seen, only whether a sweep is at work. */
export const LEASES_TO_AWAIT = `
with kept as materialized (select l.number from ${LIVE} for key share of l skip locked)
select l.number, l.token from ${LIVE}
where l.number in (select number from kept)
  or (l.deadline_ms <= hf.now_ms() and not pg_try_advisory_xact_lock(${ENDING_OVERDUE}))`;

/** A statement of its own: the one that locks a lease sees the notes as they were before it had the lock. */
export const NOTED_LEASES = `
select g.number, g.token, (select json_agg(n order by n.token) from hf.note n where n.number = g.number) as notes
from unnest($1::int8[], $2::int8[]) as g(number, token)`;

export const KEEP_NOTES = `
insert into hf.note (number, token, progress, lines, dropped_lines)
select * from unnest($1::int8[], $2::int8[], $3::text[], $4::text[], $5::int8[])
on conflict (number, token) do update set progress = excluded.progress, lines = excluded.lines,
  dropped_lines = excluded.dropped_lines`;
