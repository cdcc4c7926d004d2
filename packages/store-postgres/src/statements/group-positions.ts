import { withMarkSql, withoutMarkSql } from '@holdfast/sql-store/internal';
import { STILL_OPEN, wakeGroups } from '../sql/fragments.js';
import { dropCorrections } from './corrections.js';
import { nextNumber } from './id-protection.js';

const DRAWN = '((select positions from drawn) ->> number::text)::int8';

/** A new value for `group_position` that keeps the job's mark. */
export function keepingMark(position: string): string {
  return `case when group_position < 0 then ${withMarkSql(position, '(group_position & 1)')} else ${position} end`;
}

/** `is true` keeps the planner on the index of job numbers. */
function moveIn(table: string, condition = 'true'): string {
  return `in_${table} as (
  update hf.${table}
  set group_position = case when group_key is null then group_position else ${keepingMark(DRAWN)} end
  where number = any($1::int8[]) and (${condition}) is true and ${STILL_OPEN}
  returning number, queue_id, group_key)`;
}

/** $1 the count. */
export const DRAW_POSITIONS = `select ${nextNumber('job_number')} as position from generate_series(1, $1::int4)`;

/** $1 job numbers, $2 positions or null. They are drawn beforehand, because an update visits its rows in any order. */
export const MOVE_TO_BACK = `
with drawn as materialized (
  select jsonb_object_agg(number, coalesce(given, ${nextNumber('job_number')})) as positions
  from unnest($1::int8[], $2::int8[]) as g(number, given)),
${moveIn('ready')},
${moveIn('scheduled')},
${moveIn('lease')},
${moveIn('ended', "state = 'dead'")},
moved as (table in_ready union all table in_scheduled union all table in_lease union all table in_ended),
${wakeGroups('moved')}
select number, queue_id from moved`;

export const NEEDS_MARK = '(l.keyed or l.group_key is not null)';

/** The assignment that marks lease `l`. */
export function markText(isWaiting: string): string {
  return `group_position = ${withMarkSql(`coalesce(${withoutMarkSql('l.group_position')}, l.number)`, isWaiting)}`;
}

/** A job in `marked` that has completed some work loses its correction. */
export const DROP_IF_WORKING = dropCorrections('array(select number from marked where keyed and is_waiting = 0)');

/** $1 job numbers, $2 tokens, $3 whether each job is waiting. */
export const MARK = `
with marked as (
  update hf.lease l
  set ${markText('g.is_waiting')}
  from unnest($1::int8[], $2::int8[], $3::int4[]) as g(number, token, is_waiting)
  where l.number = any($1::int8[]) and l.number = g.number and l.token = g.token and ${NEEDS_MARK}
  returning l.number, l.keyed, g.is_waiting),
${DROP_IF_WORKING}
select`;
