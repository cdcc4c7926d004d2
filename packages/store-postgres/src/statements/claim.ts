import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import { factExpressions } from '@holdfast/sql-store/internal';
import { appendLedger, LIVE_COLUMNS, liveColumns, MOMENT } from '../sql/fragments.js';
import { QUEUE_BY_LANE } from '../sql/index-keys.js';
import { firstOfNames } from '../sql/name-indexes.js';
import { nextNumber } from './id-protection.js';

/** $2 names or null. The subquery is hashed, whereas `any` would compare each row with every name. */
const IS_WANTED = `($2::text[] is null or name in (select unnest($2))) and (expires_at_ms is null or expires_at_ms > m.at_ms)`;

export const IS_UNPAUSED = '(q.paused_since_ms is null or q.paused_until_ms <= m.at_ms)';

/** Queue `q` is one of $1, and is not paused. */
const IS_OPEN = `q.id = any($1::int4[]) and ${IS_UNPAUSED}`;

/** This and the next condition avoid `exists`, which the planner may turn into a scan of the whole table. */
export const HAS_READY = '(select true from hf.ready where queue_id = q.id order by priority, rank_ms, number limit 1)';

/** The key is that of `limitKey`. */
const HAS_SETTINGS = `select true from hf.entry where namespace = '${LIMITS_NAMESPACE}' and entry_key = 'queue/' || q.name`;

/** Queue `q` has settings that the statement does not enforce, a hold or a ready job with a group. */
function isLimited(hasSettings = HAS_SETTINGS): string {
  return `coalesce((${hasSettings}),
  (select true from hf.limit_scope where scope_key = 'queue/' || q.name and held_until_ms > m.at_ms),
  (select true from hf.ready where ${QUEUE_BY_LANE} = q.id and group_key is not null order by group_key limit 1), false)`;
}

const HAS_NEW_SETTINGS =
  'select true where $10::text is distinct from (select revision from hf.limit_revision where one)';

/** `least` ignores the null of a queue without a limit. */
const FREE_SLOTS = `greatest(0, least($3::int8,
  ($9::int8[])[array_position($1::int4[], q.id)] - (select count(*) from hf.lease where queue_id = q.id)))`;

function firstInQueue(condition: string, count: string): string {
  return `select ctid, name, priority, rank_ms, number from hf.ready where queue_id = q.id and ${condition}
    order by priority, rank_ms, number limit ${count}`;
}

/** Selects the first wanted jobs of queue `q`, which has no groups. */
function firstWanted(isByName: boolean, condition: string, count: string, lock = ''): string {
  if (!isByName) return `${firstInQueue(`${condition} and ${IS_WANTED}`, count)} ${lock}`;
  const firstJobs = (most: string) => firstInQueue(condition, most);
  const columns = 'ctid, name, priority, rank_ms, number';
  return firstOfNames({ firstJobs, queueId: 'q.id', group: "''", names: '$2::text[]', count, columns, lock });
}

/** After an ordinary failure, this reads one row of the history. */
const CRASHES = `case when l.attempts > 1 then (
  select count(*) from hf.attempt where number = l.number and outcome <> 'released' and token > coalesce((
    select token from hf.attempt where number = l.number and outcome = 'failed' order by token desc limit 1), 0)) end`;

const FACTS = factExpressions('hf.act');
const RARE_FACTS = `case when num_nonnulls(j.meta, j.options_crc, j.run_meta) > 0 then
  json_build_object('meta', ${FACTS.meta}, 'options_crc', ${FACTS.options_crc}, 'run_meta', ${FACTS.run_meta}) end`;

/** The columns of a claimed job that follow its position. With over 19 in all, the driver's rows take twice as long. */
const CLAIMED = [
  ...['attempts', 'token', 'group_key', 'notice_tag'].map((column) => `l.${column}`),
  ...['name', 'max_attempts', 'payload_text', 'payload_bytes', 'enqueued_at_ms', 'backoff_name'].map(
    (column) => `j.${column}`,
  ),
  FACTS.timeout_ms,
  FACTS.headers,
  `${FACTS.levels} as levels`,
  `${RARE_FACTS} as rare_facts`,
  `${CRASHES} as crashes`,
];

/** Leases the jobs in `gone`, with tokens in the given order, and selects them. */
export function lease(order: string, leaseMs: string, worker: string): string {
  return `leased as (
  insert into hf.lease (${LIVE_COLUMNS}, token, worker, leased_at_ms, lease_ms, deadline_ms)
  select ${liveColumns('p', { attempts: 'p.attempts + 1' })}, ${nextNumber('token')}, ${worker}, m.at_ms, ${leaseMs}, m.at_ms + ${leaseMs}
  from (select * from gone order by ${order}) p cross join moment m
  returning number, queue_id, priority, rank_ms, attempts, token, group_key, notice_tag),
${appendLedger('leased', { total_claimed: 'count(*)', ready: '-count(*)', leased: 'count(*)' })}
select l.number, l.queue_id, l.priority, l.rank_ms, ${CLAIMED.join(', ')}
from leased l cross join lateral (select * from hf.job where queue_id = l.queue_id and number = l.number offset 0) j`;
}

/**
 * Leases ready jobs, skipping those that a concurrent claim has locked. $1 queues, $2 names or null, $3 limit, $4 lease
 * in milliseconds, $5 worker, $6 to $8 the position at which the scan starts. The row of a deferred queue repeats
 * that position.
 *
 * `picked` is materialized so that it runs once; otherwise the limit could be exceeded. A generic plan estimates the
 * limit at a tenth of the table, so rows are deleted by `ctid`, which leaves the planner no choice. A row that was
 * updated just before it was locked may escape the delete, and is then not leased.
 */
function claimText({ isByName = false, isWithin = false }): string {
  const fromCursor = '(priority, rank_ms, number) >= ($6::int8, $7::int8, $8::int8)';
  return `
with ${MOMENT},
queues as materialized (
  select id, ${isWithin ? `${FREE_SLOTS} as slots, ${isLimited(HAS_NEW_SETTINGS)}` : isLimited()} as is_limited
  from moment m cross join hf.queue q where ${IS_OPEN}),
deferred as materialized (
  select id from queues q
  where exists (select from queues q where case when is_limited then ${HAS_READY} end) and ${HAS_READY}),
picked as materialized (
  select r.ctid as at from moment m cross join queues q
  cross join lateral (${firstWanted(isByName, fromCursor, isWithin ? 'q.slots' : '$3::int8', 'for update skip locked')}) r
  where not exists (select from deferred)
  order by r.priority, r.rank_ms, r.number limit $3),
gone as (delete from hf.ready where ctid = any(array(select at from picked)) returning ${LIVE_COLUMNS}),
${lease('priority, rank_ms, number', '$4::int8', '$5')}
union all select $8, id, $6, $7, ${CLAIMED.map(() => 'null').join(', ')} from deferred
order by token`;
}

export const CLAIM = claimText({});
export const CLAIM_BY_NAME = claimText({ isByName: true });
/** Follows the statement that locks the queues. $9 their concurrency limits, $10 the revision of the settings. */
export const CLAIM_WITHIN = claimText({ isWithin: true });
export const CLAIM_WITHIN_BY_NAME = claimText({ isWithin: true, isByName: true });

/** $1 job numbers, $2 the time, $3 lease in milliseconds, $4 worker. */
export const LEASE_JOBS = `
with moment as (select $2::int8 as at_ms),
gone as (delete from hf.ready where number = any($1::int8[]) returning ${LIVE_COLUMNS}),
${lease('array_position($1::int8[], number)', '$3::int8', '$4')}
order by token`;

/** $1 queues, $2 names or null. */
export const QUEUE_HEADS = `
with ${MOMENT}
select q.id as queue_id, r.* from moment m cross join hf.queue q
cross join lateral (
  select priority, rank_ms, number from hf.ready
  where queue_id = q.id and (${IS_WANTED} or (select ${isLimited()}))
  order by priority, rank_ms, number limit 1) r
where ${IS_OPEN}`;

export const QUEUE_HEADS_BY_NAME = `
with ${MOMENT}
select q.id as queue_id, r.priority, r.rank_ms, r.number from moment m cross join hf.queue q
cross join lateral (
  (${firstInQueue(`(select ${isLimited()})`, '1')}) union all (${firstWanted(true, 'true', '1')}) limit 1) r
where ${IS_OPEN}`;

/** $1 queue, $2 limit. */
export const NEXT_NAMES = `
select name from hf.ready where queue_id = $1 and (expires_at_ms is null or expires_at_ms > (select hf.now_ms()))
order by priority, rank_ms, number limit $2`;

/** The number of dead tuples in the `ready` table. */
export const DEAD_READY_TUPLES = `select pg_stat_get_dead_tuples('hf.ready'::regclass) as value`;
