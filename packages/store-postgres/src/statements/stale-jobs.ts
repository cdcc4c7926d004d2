import {
  attemptsSinceSql,
  factExpressions,
  HAS_EXPIRY_SQL,
  isSupersededSql,
  withSupersededSql,
} from '@holdfast/sql-store/internal';
import { ENTRY_BYTES, isJobAmong, jobOf, lookUp } from '../sql/fragments.js';

const RUN_META = factExpressions('hf.act').run_meta;
const MAY_BE_STALE = `(j.dedupe_key is not null or ${HAS_EXPIRY_SQL})`;

/** Matches the index `job_key`. `+ 0` keeps the planner off the primary key. */
export function hasKeySql(job: string, queueId: string, key: string): string {
  return `${job}.dedupe_key is not null and ${job}.dedupe_key collate "C" = ${key} and ${job}.queue_id + 0 = ${queueId}`;
}

/** $1 job numbers. */
export const STALE_CANDIDATES = `
select e.number, e.group_key, (select name from hf.queue where id = e.queue_id) as queue, ${HAS_EXPIRY_SQL} as has_expiry,
  j.dedupe_key is not null and (${isSupersededSql(RUN_META)} or exists (
    select from hf.job n where ${hasKeySql('n', 'j.queue_id', 'j.dedupe_key')} and n.number > j.number
      and (select state from hf.ended where number = n.number) is distinct from 'cancelled' offset 0)) as is_superseded
from unnest($1::int8[]) as g(number) ${lookUp('hf.ended', 'e', 'number = g.number')} ${jobOf('e')}
where e.state = 'dead' and ${MAY_BE_STALE}`;

/** $1 queue, or null. As a constant, the state would allow the partial indexes, which span all queues. */
export const ANY_STALE_CANDIDATE = `
select e.number from hf.queue q
cross join lateral (select number, queue_id from hf.ended where queue_id = q.id and state = (select 'dead'::text) offset 0) e
${jobOf('e')}
where (q.id = $1::int4 or ($1::int4 is null and q.name not like 'holdfast.%')) and ${MAY_BE_STALE} limit 1`;

/** $1 job numbers. A dead job that is locked is being retried, deleted or updated in the same way. */
export const RECORD_SUPERSEDED = `
with newest as materialized (
  select j.queue_id, j.dedupe_key, max(j.number) as number
  from unnest($1::int8[]) as g(number) ${lookUp('hf.ended', 'e', 'number = g.number')} ${jobOf('e')}
  where e.state = 'completed' and j.dedupe_key is not null group by j.queue_id, j.dedupe_key),
older as materialized (
  select d.number, d.queue_id from newest n cross join lateral (
    select o.number, o.queue_id from hf.job o
    where ${hasKeySql('o', 'n.queue_id', 'n.dedupe_key')} and o.number < n.number
      and not ${isSupersededSql('o.run_meta')} and (select state from hf.ended where number = o.number) = 'dead'
    for update of o skip locked) d)
update hf.job j set run_meta = ${withSupersededSql(RUN_META)}, run_entry_bytes = ${ENTRY_BYTES},
  run_meta_of_ms = ${attemptsSinceSql('hf.act')}
where ${isJobAmong('older')}`;
