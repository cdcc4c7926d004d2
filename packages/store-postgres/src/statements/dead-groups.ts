import { STORE_LIMITS } from '@holdfast/contract/internal';
import { deleteBatch } from '../sql/fragments.js';

/** Deletes empty groups. A concurrent fold recreates the row that it needs. */
export const FORGET_DEATHS = deleteBatch('hf.death_count', 'count = 0');

/** `is true` rules out the index of queues, with which each group would read all dead jobs of its queues. */
const diedAt = (direction: 'asc' | 'desc'): string => `(
  select ended_at_ms from hf.ended
  where state = 'dead' and error_kind = k.fingerprint and (queue_id = any(k.queue_ids)) is true
    and ($2::text is null or name = $2)
  order by end_number ${direction} limit 1)`;

const IS_PUBLIC = `queue_id <> all(array(select id from hf.queue where name like 'holdfast.%'))`;

const largest = (key: string, label: string): string => `(
  select json_agg(x) from (
    select ${label}, sum(c.count) as count from unnest(k.queue_ids, k.names, k.counts) c(queue_id, name, count)
    group by c.${key} having sum(c.count) > 0 order by 2 desc, 1 limit ${STORE_LIMITS.planQueuesMax}) x)`;

/**
 * $1 queue, or null for all except internal ones; $2 job name or null; $3 error class or null; $4 to $10 the fields of
 * `DeathsPage`. The times in the counts include jobs that are no longer dead, so they can only rule a group out. The
 * exact times are read from the jobs.
 */
export const DEATHS = `
with counted as materialized (
  select fingerprint, sum(count)::int8 as count, min(error_class) as error_class, min(message) as message,
    min(frame) as frame, array_agg(queue_id) as queue_ids, array_agg(name) as names, array_agg(count) as counts
  from (select * from hf.death_count union all select * from hf.death_ledger) c
  where case when $1::int4 is null then ${IS_PUBLIC} else queue_id = $1 end and ($2::text is null or name = $2)
    and ($4::text[] is null or fingerprint in (select unnest($4)))
  group by fingerprint
  having sum(count) > 0 and ($3::text is null or min(error_class) = $3)
    and (max(last_at_ms) < greatest($6::int8, $7::int8)) is not true),
page as materialized (
  select * from (
    select *, count(*) over () as total from counted k
    where ($5::text[] is null or lower(concat(error_class, ': ', message, ' ', frame) collate "C") like any($5))
      and ($6 = 0 or ${diedAt('asc')} >= $6) and ($7 = 0 or ${diedAt('desc')} >= $7)) m
  where $8::int8 is null or count < $8 or (count = $8 and fingerprint > $9::text)
  order by count desc, fingerprint limit $10::int8)
select fingerprint, count, error_class, message, frame, total,
  ${diedAt('asc')} as first_at_ms, ${diedAt('desc')} as last_at_ms, ${largest('name', 'c.name')} as names,
  ${largest('queue_id', '(select name from hf.queue where id = c.queue_id) as queue')} as queues
from page k`;

/** The latest dead jobs per fingerprint. $1 fingerprints, $2 queues, $3 job name or null, $4 limit. */
export const DEATH_SAMPLES = `
select k.kind as fingerprint, e.number from unnest($1::text[]) k(kind) cross join lateral (
  select number from hf.ended
  where state = 'dead' and error_kind = k.kind and ($3::text is null or name = $3)
    and case when cardinality($2::int4[]) = 0 then ${IS_PUBLIC} else queue_id = any($2) end
  order by end_number desc limit $4) e`;
