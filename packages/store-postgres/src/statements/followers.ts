import { BATCH_ROWS } from '@holdfast/sql-store';
import { appendLedger, LIVE_COLUMNS, liveColumns, MOMENT, wakeGroups } from '../sql/fragments.js';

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
where id = any(array(select id from hf.key_check order by id limit ${BATCH_ROWS} for update skip locked))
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
