import { FLOW_ID_LENGTH } from '@holdfast/contract/internal';
import { JOB_BYTES, jobOf, MOMENT, NOW } from '../sql/fragments.js';
import { SUMS } from './queues.js';

function endedJob(column: string, order: 'asc' | 'desc'): string {
  return `select ${column} from hf.ended where queue_id = s.queue_id and state = x.state order by end_number ${order} limit 1`;
}

export const ENDED_HEADS = `
with ${MOMENT}, ${SUMS}
select s.queue_id, (select name from hf.queue where id = s.queue_id), x.*, h.ended_at_ms, ${NOW},
  (${endedJob('end_number', 'desc')}) as last_end,
  (select running_totals from hf.queue_count where queue_id = s.queue_id)
from sums s cross join lateral (values ('completed', completed), ('cancelled', cancelled), ('dead', dead)) x(state, count)
cross join lateral (${endedJob('ended_at_ms', 'asc')}) h where x.count > 0`;

/** Returns the numbers as one array, because a row for each would cost more than the search itself. */
function allOf(text: string): string {
  return `select array(${text})::text as numbers`;
}

/** As a constant, the state would allow the partial indexes, which span all queues. */
const STATE = '(select $2::text)';

/** The statements below take $1 a queue and $2 a state, and then the values that `MaintenanceStatements` lists. */
const ENDED = `hf.ended e where queue_id = $1 and state = ${STATE}`;

function isSpared(sparesGroups: string): string {
  return `((${sparesGroups} and e.group_key is not null)
    or ($2 = 'dead' and (substr(e.notice_tag, ${FLOW_ID_LENGTH + 1}, 1) = '.') is true))`;
}

const COUNTERS = `(
  select completed, dead, cancelled, total_completed, total_dead from hf.queue_count where queue_id = $1
  union all select completed, dead, cancelled, total_completed, total_dead from hf.ledger where queue_id = $1) c`;
const COUNT =
  "coalesce(sum(case $2 when 'completed' then completed when 'dead' then dead else cancelled end), 0)::int8";

export const BEYOND_COUNT = allOf(`
select number from ${ENDED} order by end_number
limit least($4::int8, greatest(0, (select ${COUNT} from ${COUNTERS}) - $3::int8))`);

/** $3 maximum age and $4 its rounding, in milliseconds. Every job that ended before an expired one is included. */
export const BEYOND_AGE = allOf(`
select number from (
  select number, ended_at_ms, max(end_number) filter (
    where ceil((ended_at_ms + $3::int8)::numeric / $4::int8) * $4::int8 <= hf.now_ms()) over () as last, end_number
  from (
    select number, ended_at_ms, end_number from ${ENDED}
      and not ${isSpared('$6')} order by end_number limit $5) h) x
where end_number <= last order by end_number`);

const SIZE = `e.result_size + ${JOB_BYTES}`;

export const OLDEST_ENDED = `
select e.number, ${SIZE} as size
from (
  select number, queue_id, end_number, result_size from ${ENDED} and not ${isSpared('$4')}
  order by end_number limit $3) e ${jobOf('e')}
order by e.end_number`;

const LAST_OLD_ENOUGH = `(
  select end_number from ${ENDED} and end_number > $3::int8
    and ($5::int8 is null or ended_at_ms <= (select hf.now_ms()) - $5::int8) order by end_number desc limit 1)`;

export const MEASURE_ENDED = `
select coalesce(max(end_number), 0) as through, count(*) as jobs, count(size) as count,
  coalesce(sum(size), 0) as bytes, coalesce(max(size), 0) as largest
from (
  select end_number, case when not ${isSpared('$6')}
    then (select ${SIZE} from hf.job j where queue_id = e.queue_id and number = e.number) end as size
  from ${ENDED} and end_number > $3::int8 and end_number <= ${LAST_OLD_ENOUGH} order by end_number limit $4) x`;

export const ENDED_COUNTS = `
select ${COUNT} as count,
  sum(case $2 when 'completed' then total_completed - completed when 'dead' then total_dead - dead end)::int8 as departures,
  (select count(*) from (select from ${ENDED} and end_number > $3::int8 order by end_number) x) as newer
from ${COUNTERS}`;

export const LOCK_RUNNING_TOTALS = `
select running_totals, hf.now_ms() as at_ms from hf.queue_count where queue_id = $1 for no key update`;

export const SAVE_RUNNING_TOTALS = `
update hf.queue_count set running_totals = $2, evicted_dead = evicted_dead + $3::int8,
  evicted_dead_at_ms = case when $3::int8 > 0 then hf.now_ms() else evicted_dead_at_ms end
where queue_id = $1`;
