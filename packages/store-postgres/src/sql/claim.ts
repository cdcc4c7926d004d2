import { appendLedger, LIVE_COLUMNS, liveColumns, MOMENT } from './fragments.js';

/** $2 names or null. The subquery is hashed, whereas `any` would compare each row with every name. */
const IS_WANTED = `($2::text[] is null or name in (select unnest($2))) and (expires_at_ms is null or expires_at_ms > m.at_ms)`;

/**
 * Leases ready jobs, skipping those that a concurrent claim has locked. $1 queues, $2 names or null, $3 limit, $4 lease
 * in milliseconds, $5 worker, $6 to $8 the position at which the scan starts.
 *
 * `picked` is materialized so that it runs once; otherwise the limit could be exceeded. A generic plan estimates the
 * limit at a tenth of the table, so rows are deleted by `ctid`, which leaves the planner no choice. A row that was
 * updated just before it was locked may escape the delete, and is then not leased.
 */
export const CLAIM = `
with ${MOMENT},
picked as materialized (
  select r.ctid as at from moment m
  cross join lateral (
    select id from hf.queue
    where id = any($1::int4[]) and (paused_since_ms is null or paused_until_ms <= m.at_ms)) q
  cross join lateral (
    select ctid, priority, rank_ms, number from hf.ready
    where queue_id = q.id and (priority, rank_ms, number) >= ($6::int8, $7::int8, $8::int8) and ${IS_WANTED}
    order by priority, rank_ms, number limit $3 for update skip locked) r
  order by r.priority, r.rank_ms, r.number limit $3),
gone as (delete from hf.ready where ctid = any(array(select at from picked)) returning ${LIVE_COLUMNS}),
leased as (
  insert into hf.lease (${LIVE_COLUMNS}, token, worker, leased_at_ms, lease_ms, deadline_ms)
  select ${liveColumns('p', { attempts: 'p.attempts + 1' })}, nextval('hf.token'), $5, m.at_ms, $4::int8, m.at_ms + $4::int8
  from (select * from gone order by priority, rank_ms, number) p cross join moment m
  returning number, queue_id, priority, rank_ms, attempts, token, group_key),
${appendLedger('leased', { total_claimed: 'count(*)', ready: '-count(*)', leased: 'count(*)' })}
select l.number, l.queue_id, l.priority, l.rank_ms, l.attempts, l.token, j.name, j.max_attempts, j.payload_text, j.payload_bytes,
  j.headers, j.timeout_ms, j.enqueued_at_ms, j.backoff_name, l.group_key
from leased l cross join lateral (select * from hf.job where queue_id = l.queue_id and number = l.number offset 0) j order by l.token`;

/** $1 queues, $2 names or null. */
export const QUEUE_HEADS = `
with ${MOMENT}
select q.id as queue_id, r.* from moment m cross join hf.queue q
cross join lateral (
  select priority, rank_ms, number from hf.ready
  where queue_id = q.id and ${IS_WANTED}
  order by priority, rank_ms, number limit 1) r
where q.id = any($1::int4[]) and (q.paused_since_ms is null or q.paused_until_ms <= m.at_ms)`;

/** $1 queue, $2 limit. */
export const NEXT_NAMES = `
select name from hf.ready where queue_id = $1 and (expires_at_ms is null or expires_at_ms > (select hf.now_ms()))
order by priority, rank_ms, number limit $2`;

/** The number of dead tuples in the `ready` table. */
export const DEAD_READY_TUPLES = `select pg_stat_get_dead_tuples('hf.ready'::regclass) as value`;
