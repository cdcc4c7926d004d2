/** Writes the heartbeat of process $1 with workers $2, and deletes heartbeats older than $3 ms. */
export const WRITE_HEARTBEAT = `
with gone as (delete from hf.crew where told_at_ms < hf.now_ms() - $3::int8)
insert into hf.crew (process_id, workers, told_at_ms) values ($1, $2, hf.now_ms())
on conflict (process_id) do update set workers = excluded.workers, told_at_ms = excluded.told_at_ms`;

/** The heartbeats of all processes except $1. */
export const HEARTBEATS = 'select workers, told_at_ms from hf.crew where process_id <> $1';

/** Lease counts by worker, plus one row that carries the time. */
export const BUSY_WORKERS = `
select l.worker, sum(l.count)::int8 as busy, json_agg(distinct q.name) as queues, max(l.leased_at_ms) as leased_at_ms, hf.now_ms() as at_ms
from (select worker, queue_id, count(*), max(leased_at_ms) as leased_at_ms from hf.lease group by 1, 2) l
join hf.queue q on q.id = l.queue_id group by l.worker
union all select null, 0, '[]', 0, hf.now_ms()`;
