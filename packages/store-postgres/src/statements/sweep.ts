import { FLOW_ID_LENGTH } from '@holdfast/contract/internal';
import { BATCH_ROWS, NEVER_MS } from '@holdfast/sql-store';
import {
  ATTEMPT_LIMIT,
  appendLedger,
  deleteBatch,
  isAmong,
  jobOf,
  LIVE_COLUMNS,
  liveColumns,
  MOMENT,
  NOW,
  wakeGroups,
} from '../sql/fragments.js';
import { DUE_CORRECTIONS } from './corrections.js';
import { SUMS } from './queues.js';

/** The leader runs this on every sweep, so it reads only indexes and small tables. */
export const DUE_WORK = `
with ${MOMENT}
select m.at_ms,
  (select min(run_at_ms) from hf.scheduled where run_at_ms < ${NEVER_MS}) - m.at_ms as due_in_ms,
  (select min(deadline_ms) from hf.lease) - m.at_ms as lease_ends_in_ms,
  least((select min(expires_at_ms) from hf.ready where expires_at_ms is not null),
    (select min(expires_at_ms) from hf.scheduled where expires_at_ms is not null)) - m.at_ms as job_expires_in_ms,
  exists (select from hf.ledger) as to_fold,
  exists (select from hf.death_ledger) or exists (select from hf.entry_ledger) as to_catch_up,
  exists (select from hf.key_check where number is null) as has_key_checks,
  exists (select from ${DUE_CORRECTIONS}) as has_corrections
from moment m`;

/** Makes a batch of due jobs ready. Expired jobs are left to `EXPIRE_JOBS`. */
export const PROMOTE = `
with ${MOMENT},
due as (
  select s.number from hf.scheduled s
  where s.run_at_ms <= ${NOW} and (s.expires_at_ms is null or s.expires_at_ms > ${NOW})
  order by s.run_at_ms, s.number limit ${BATCH_ROWS} for update of s skip locked),
gone as (delete from hf.scheduled where ${isAmong('due')} returning *),
moved as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, debounced_since_ms)
  select ${liveColumns('x')}, x.run_at_ms, x.expires_at_ms, x.debounced_since_ms from gone x),
${wakeGroups('gone')},
${appendLedger('gone', {
  scheduled: '-count(*)',
  retrying: '-count(*) filter (where x.attempts > 0)',
  ready: 'count(*)',
})}
select queue_id, count(*) as count from gone group by queue_id`;

/** The key of a shared advisory lock, held by every transaction that ends overdue leases. */
export const ENDING_OVERDUE = "'hf.lease'::regclass::oid::int4, 0";

/** Locks a batch of overdue leases, which the same transaction then ends. */
export const OVERDUE_LEASES = `
select l.number, l.token, l.worker, l.keyed, l.lease_ms, m.at_ms - l.deadline_ms as late_ms, l.attempts,
  (select ${ATTEMPT_LIMIT} from hf.job j where j.queue_id = l.queue_id and j.number = l.number) as attempt_limit
from hf.lease l cross join (select hf.now_ms() as at_ms, pg_advisory_xact_lock_shared(${ENDING_OVERDUE})) m
where l.deadline_ms <= m.at_ms order by l.deadline_ms, l.token limit ${BATCH_ROWS} for update of l skip locked`;

function endedJob(column: string, order: 'asc' | 'desc'): string {
  return `select ${column} from hf.ended where queue_id = s.queue_id and state = x.state order by end_number ${order} limit 1`;
}

export const ENDED_HEADS = `
with ${MOMENT}, ${SUMS}
select s.queue_id, (select name from hf.queue where id = s.queue_id), x.*, h.ended_at_ms, ${NOW},
  (${endedJob('end_number', 'desc')}) as last_end
from sums s cross join lateral (values ('completed', completed), ('cancelled', cancelled), ('dead', dead)) x(state, count)
cross join lateral (${endedJob('ended_at_ms', 'asc')}) h where x.count > 0`;

/** Returns the numbers as one array, because a row for each would cost more than the search itself. */
function allOf(text: string): string {
  return `select array(${text})::text as numbers`;
}

/** As a constant, the state would allow the partial indexes, which span all queues. */
const STATE = '(select $2::text)';

function isSpared(sparesGroups: string): string {
  return `((${sparesGroups} and e.group_key is not null)
    or ($2 = 'dead' and (substr(e.notice_tag, ${FLOW_ID_LENGTH + 1}, 1) = '.') is true))`;
}

/**
 * $1 queue, $2 state, $3 the number of jobs to keep, $4 limit. The last parameter of these statements spares groups.
 */
export const BEYOND_COUNT = allOf(`
select number from hf.ended e where queue_id = $1 and state = ${STATE} and not ${isSpared('$5')} order by end_number
limit least($4::int8, greatest(0, (
  select case when excess <= 0 or $2 <> 'dead' then excess
    else excess - (select count(*) from hf.ended e where queue_id = $1 and state = ${STATE} and ${isSpared('$5')}) end
  from (
    select coalesce(sum(case $2 when 'completed' then completed when 'dead' then dead else cancelled end), 0)
      - $3::int8 as excess
    from (
      select completed, dead, cancelled from hf.queue_count where queue_id = $1
      union all select completed, dead, cancelled from hf.ledger where queue_id = $1) c) x)))`);

/** $3 maximum age and $4 its rounding, in milliseconds. Every job that ended before an expired one is included. */
export const BEYOND_AGE = allOf(`
select number from (
  select number, ended_at_ms, max(end_number) filter (
    where ceil((ended_at_ms + $3::int8)::numeric / $4::int8) * $4::int8 <= hf.now_ms()) over () as last, end_number
  from (
    select number, ended_at_ms, end_number from hf.ended e
    where queue_id = $1 and state = ${STATE} and not ${isSpared('$6')} order by end_number limit $5) h) x
where end_number <= last order by end_number`);

/** $3 is the maximum size of payloads and results, in bytes. */
export const BEYOND_BYTES = allOf(`
select number from (
  select e.number, e.end_number, sum(e.result_size + j.payload_size) over (order by e.end_number desc) as bytes
  from hf.ended e ${jobOf('e')}
  where e.queue_id = $1 and e.state = ${STATE} and not ${isSpared('$5')}) x
where bytes > $3::int8 order by end_number limit $4`);

export const FORGET_EVENTS = deleteBatch('hf.event', 'at_ms < (select hf.now_ms()) - $1::int8');
export const FORGET_LEASE_EXPIRIES = deleteBatch(
  'hf.lease_expiry',
  'id <= (select id from hf.lease_expiry order by id desc offset $1 limit 1)',
);
