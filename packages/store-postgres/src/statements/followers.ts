import { BATCH_ROWS } from '@holdfast/sql-store';
import { DEBOUNCED } from '@holdfast/sql-store/internal';
import { appendLedger, LIVE_COLUMNS, liveColumns, MOMENT, wakeGroups } from '../sql/fragments.js';
import { hasKeySql } from './stale-jobs.js';

/** $1 job numbers. */
export const RESUME_JOBS = `
with ${MOMENT},
resumed as materialized (
  select s.*, s.suspended_run_at_ms - m.at_ms as waits_ms from hf.scheduled s cross join moment m
  where s.number = any($1::int8[]) and s.suspended_run_at_ms is not null for update of s skip locked),
later as (
  update hf.scheduled set run_at_ms = suspended_run_at_ms, suspended_run_at_ms = null, changed_in = default
  where number = any(array(select number from resumed where waits_ms > 0))),
gone as (delete from hf.scheduled where number = any(array(select number from resumed where waits_ms <= 0))),
moved as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, debounced_since_ms)
  select ${liveColumns('x', { run_at_ms: 'x.suspended_run_at_ms' })},
    greatest(x.suspended_run_at_ms, x.updated_at_ms), x.expires_at_ms, x.debounced_since_ms
  from resumed x where x.waits_ms <= 0),
${wakeGroups('resumed')},
${appendLedger('resumed', {
  suspended: '-count(*)',
  scheduled: '-count(*) filter (where x.waits_ms <= 0)',
  ready: 'count(*) filter (where x.waits_ms <= 0)',
})}
select number, queue_id, waits_ms from resumed`;

export const TAKE_KEY_CHECKS = `
delete from hf.key_check
where id = any(array(
  select id from hf.key_check where number is null order by id limit ${BATCH_ROWS} for update skip locked))
returning queue_id, key`;

/** $1 queues, $2 keys. */
export const ADD_KEY_CHECKS = 'insert into hf.key_check (queue_id, key) select * from unnest($1::int4[], $2::text[])';

/** Whether a key that `releaseKeys` released has a follower. `offset 0` forces index lookups. */
export const IS_FOLLOWED = `exists (
  select from freed f
  cross join lateral (select number from hf.key_holder where queue_id = f.queue_id and key = f.key offset 0) k
  where (select suspended_run_at_ms from hf.scheduled where number = k.number) is not null)`;

/** The job that job `j` with scheduled row `s` follows. `+ 0` keeps the planner off the primary key. */
export const FOLLOWS = `case when s.keyed and s.suspended_run_at_ms is not null then (
  select max(h.number + 0) from hf.key_holder h
  where h.queue_id = j.queue_id and h.key = j.dedupe_key collate "C" and h.number + 0 < j.number) end`;

/** $1 job numbers. */
export const DEAD_DEBOUNCED = `
select g.number, j.queue_id, j.dedupe_key as key, e.group_key, e.group_position,
  (select name from hf.queue where id = j.queue_id) as queue
from unnest($1::int8[]) as g(number)
cross join lateral (select queue_id, state, group_key, group_position from hf.ended where number = g.number offset 0) e
cross join lateral (select * from hf.job where queue_id = e.queue_id and number = g.number offset 0) j
where e.state = 'dead' and j.cloned_from = ${DEBOUNCED}`;

/** $1 queue, $2 the job after which to search, $3 keys, $4 whether to ignore completed jobs. */
export const NEWEST_DEBOUNCED = `
select g.key, n.number from (select distinct unnest($3::text[])) as g(key) cross join lateral (
  select j.number from hf.job j
  where ${hasKeySql('j', '$1::int4', 'g.key')} and j.number > $2::int8 and j.cloned_from = ${DEBOUNCED}
    and (select state = 'cancelled' or (state = 'completed' and $4::boolean) from hf.ended where number = j.number) is not true
  order by j.number desc limit 1) n`;

/** $1 job numbers. */
export const RETAKE_KEYS = `
with holders as (update hf.ready set keyed = true where number = any($1::int8[]) returning number, queue_id)
insert into hf.key_holder (number, queue_id, key, until_ms)
select number, queue_id, (select dedupe_key from hf.job where queue_id = x.queue_id and number = x.number), 0
from holders x`;
