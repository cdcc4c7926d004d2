import { deleteBatch } from '../sql/fragments.js';

/** Deletes empty groups. A concurrent fold recreates the row that it needs. */
export const FORGET_DEATHS = deleteBatch('hf.death_count', 'count = 0');

const diedAt = (direction: 'asc' | 'desc'): string => `(
  select ended_at_ms from hf.ended
  where state = 'dead' and error_kind = k.fingerprint and queue_id = any(k.queue_ids) and ($2::text is null or name = $2)
  order by end_number ${direction} limit 1)`;

/**
 * $1 queue, or null for all except internal ones; $2 job name or null; $3 error class or null. The times are read from
 * the jobs, once per fingerprint, because those in the counts include jobs that are no longer dead.
 */
export const DEATHS = `
with counted as (
  select c.fingerprint, q.id as queue_id, q.name as queue, c.name, sum(c.count)::int8 as count,
    min(c.error_class) as error_class, min(c.message) as message, min(c.frame) as frame
  from (select * from hf.death_count union all select * from hf.death_ledger) c join hf.queue q on q.id = c.queue_id
  where case when $1::int4 is null then q.name not like 'holdfast.%' else q.id = $1 end and ($2::text is null or c.name = $2)
  group by c.fingerprint, q.id, q.name, c.name
  having sum(c.count) > 0 and ($3::text is null or min(c.error_class) = $3)),
times as materialized (
  select k.fingerprint, ${diedAt('asc')} as first_at_ms, ${diedAt('desc')} as last_at_ms
  from (select fingerprint, array_agg(distinct queue_id) as queue_ids from counted group by fingerprint) k)
select * from counted join times using (fingerprint)`;

/** The latest dead jobs per fingerprint. $1 fingerprints, $2 queues, $3 job name or null, $4 limit. */
export const DEATH_SAMPLES = `
select k.kind as fingerprint, e.number from unnest($1::text[]) k(kind) cross join lateral (
  select number from hf.ended
  where state = 'dead' and error_kind = k.kind and queue_id = any($2::int4[]) and ($3::text is null or name = $3)
  order by end_number desc limit $4) e`;
