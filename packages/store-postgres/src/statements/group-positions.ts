import { STILL_OPEN, wakeGroups } from '../sql/fragments.js';
import { nextNumber } from './id-protection.js';

/** `is true` keeps the planner on the index of job numbers. */
function moveIn(table: string, condition = 'true'): string {
  return `in_${table} as (
  update hf.${table}
  set group_position = case when group_key is not null then ((select positions from drawn) ->> number::text)::int8 end
  where number = any($1::int8[]) and (${condition}) is true and ${STILL_OPEN}
  returning number, queue_id, group_key)`;
}

/** $1 job numbers. The positions are drawn beforehand, because an update visits its rows in any order. */
export const MOVE_TO_BACK = `
with drawn as materialized (
  select jsonb_object_agg(number, ${nextNumber('job_number')}) as positions from unnest($1::int8[]) number),
${moveIn('ready')},
${moveIn('scheduled')},
${moveIn('lease')},
${moveIn('ended', "state = 'dead'")},
moved as (table in_ready union all table in_scheduled union all table in_lease union all table in_ended),
${wakeGroups('moved')}
select number, queue_id from moved`;
