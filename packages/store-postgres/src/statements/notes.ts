import { attemptsSinceSql } from '@holdfast/sql-store/internal';
import { isJobAmong, leaseOfGiven } from '../sql/fragments.js';
import { ENDING_OVERDUE } from './sweep.js';

function live(lock = ''): string {
  return `unnest($1::int8[], $2::int8[]) as g(number, token) ${leaseOfGiven(lock)}`;
}

export const HOLD_LEASES = `
with held as materialized (select l.number from ${live('for no key update skip locked')})
select l.number, l.token, l.number not in (select number from held) as is_locked from ${live()}`;

/**
 * `for key share` conflicts with a delete, but not with a note or an extension. The deleting transaction cannot be
 * identified, so an advisory lock shows whether a sweep is running.
 */
export const LEASES_TO_AWAIT = `
with kept as materialized (select l.number from ${live('for key share skip locked')})
select l.number, l.token from ${live()}
where l.number in (select number from kept)
  or (l.deadline_ms <= hf.now_ms() and not pg_try_advisory_xact_lock(${ENDING_OVERDUE}))`;

/** Separate from `HOLD_LEASES`, whose snapshot predates its locks and could miss a note. */
export const NOTED_LEASES = `
select g.number, g.token, (select json_agg(n order by n.token) from hf.note n where n.number = g.number) as notes
from unnest($1::int8[], $2::int8[]) as g(number, token)`;

export const KEEP_NOTES = `
insert into hf.note (number, token, progress, lines, dropped_lines)
select * from unnest($1::int8[], $2::int8[], $3::text[], $4::text[], $5::int8[])
on conflict (number, token) do update set progress = excluded.progress, lines = excluded.lines,
  dropped_lines = excluded.dropped_lines`;

export const KEEP_RUN_META = `
with noted as materialized (
  select l.number, l.queue_id, g.run_meta, g.run_max_attempts, g.run_entry_bytes
  from unnest($1::int8[], $2::int8[], $3::text[], $4::int8[], $5::int4[])
    as g(number, token, run_meta, run_max_attempts, run_entry_bytes)
  ${leaseOfGiven()})
update hf.job j
set (run_meta, run_max_attempts, run_entry_bytes) = (
    select n.run_meta, n.run_max_attempts, n.run_entry_bytes from noted n where n.number = j.number),
  run_meta_of_ms = ${attemptsSinceSql('hf.act')}
where ${isJobAmong('noted')}`;
