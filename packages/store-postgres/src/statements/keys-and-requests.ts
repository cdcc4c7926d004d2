import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import { deleteBatch, GIVEN_JOB, JOB_BYTES, jobOf, lookUp, MOMENT, NOW, STILL_OPEN } from '../sql/fragments.js';

/** The lock that serializes large calls. It sorts before every hash. */
const LARGE_CALL_LOCK = "'-9223372036854775808'::int8";

/**
 * Takes advisory locks until the transaction ends, in hash order to avoid deadlocks. $1 namespace, $2 names. A hash
 * collision only causes a wait. The result is cast to text because Prisma rejects `void` columns.
 *
 * Calls with more than `many` names run one at a time across all schemas, because the server's lock table has space for
 * one call of the maximum size, but not for two.
 */
function lockNames(many: string): string {
  return `
select pg_advisory_xact_lock(h)::text as locked from (
  select hashtextextended(n, $1::int8) as h from unnest($2::text[]) n
  union select ${LARGE_CALL_LOCK} where cardinality($2::text[]) > ${many} order by h) x
where ${STILL_OPEN}`;
}

export const LOCK_NAMES = lockNames('1000');

/**
 * An application's transaction holds other locks, so serializing it risks a deadlock. That is only done if two such
 * calls might not fit into the lock table.
 */
export const LOCK_NAMES_OF_CALLER = lockNames(
  "current_setting('max_locks_per_transaction')::int8 * current_setting('max_connections')::int8 / 2",
);

/** Like `LOCK_NAMES`, without waiting. Returns the 0-based indexes of the names that it could not lock. */
export const TRY_LOCK_NAMES = `
select ord - 1 as index from unnest($2::text[]) with ordinality as g(name, ord)
where not pg_try_advisory_xact_lock(hashtextextended(name, $1::int8))`;

/** The live jobs that hold these dedupe keys, with their states. $1 queues, $2 keys. */
export const KEY_HOLDERS = `
select k.queue_id, k.key, k.number, l.token, s.suspended_run_at_ms,
  coalesce(r.debounced_since_ms, s.debounced_since_ms) as debounced_since_ms,
  coalesce(r.group_key, s.group_key) as group_key,
  coalesce(r.group_position, s.group_position, l.group_position) as group_position,
  (coalesce(r.expires_at_ms, s.expires_at_ms) <= (select hf.now_ms())) is true as is_expired,
  case when r.number is not null then 'ready' when s.number is not null then 'scheduled' else 'leased' end as state
from (select distinct * from unnest($1::int4[], $2::text[]) as g(queue_id, key)) g
${lookUp('hf.key_holder', 'k', 'queue_id = g.queue_id and key = g.key')}
left ${lookUp('hf.ready', 'r', 'number = k.number')} left ${lookUp('hf.scheduled', 's', 'number = k.number')}
left ${lookUp('hf.lease', 'l', 'number = k.number')}
order by k.number`;

export const HOLD_WAITING = `
with ${MOMENT},
r as (select number, queue_id, run_at_ms from hf.ready where number = any($1::int8[]) and keyed order by number for update),
s as (select number, queue_id, run_at_ms from hf.scheduled where number = any($1::int8[]) and keyed order by number for update)
select number, queue_id, run_at_ms - m.at_ms as waits_ms from (select * from r union all select * from s) x cross join moment m
where ${STILL_OPEN}`;

function backdated(table: 'ready' | 'scheduled'): string {
  return `update hf.${table} set expires_at_ms = least(expires_at_ms, updated_at_ms)
  where number = any($1::int8[]) and (expires_at_ms <= ${NOW}) is true and ${STILL_OPEN} returning number`;
}

/** `is true` keeps the planner from using the index of expiries. */
export const BACKDATE_EXPIRY = `
with ${MOMENT}, r as (${backdated('ready')}), s as (${backdated('scheduled')})
select number from r union all select number from s`;

function unlessExpired(state: 'ready' | 'scheduled'): string {
  return `case when expires_at_ms <= m.at_ms then 'cancelled' else '${state}' end`;
}

export const KEY_WINDOWS = `
with ${MOMENT}
select w.queue_id, w.key, abs(w.number) as number, j.state, j.name, w.until_ms = ${UNTIL_DELETED_MS} as is_until_deleted,
  (select name from hf.queue where id = w.queue_id) as queue, j.group_key, j.size, j.ended_at_ms, m.at_ms,
  w.until_ms = ${UNTIL_DELETED_MS} and j.state = 'cancelled' as is_expired
from (select distinct * from unnest($1::int4[], $2::text[]) as g(queue_id, key)) g
${lookUp('hf.key_window', 'w', 'queue_id = g.queue_id and key = g.key')} cross join moment m
left join lateral (
  select queue_id, name, ${unlessExpired('ready')} as state, null::text as group_key, 0 as size, 0 as ended_at_ms,
    true as is_live
  from hf.ready where number = abs(w.number)
  union all select queue_id, name, ${unlessExpired('scheduled')}, null, 0, 0, true
  from hf.scheduled where number = abs(w.number)
  union all select queue_id, name, 'leased', null, 0, 0, true from hf.lease where number = abs(w.number)
  union all select queue_id, name, state, group_key,
    result_size + (select ${JOB_BYTES} from hf.job j where queue_id = e.queue_id and number = e.number), ended_at_ms, false
  from hf.ended e where number = abs(w.number) limit 1) j on true
where w.until_ms > m.at_ms
  and (w.until_ms < ${UNTIL_DELETED_MS} or (j.queue_id = w.queue_id and (j.is_live or j.state <> 'cancelled')))`;

/** $1 request ids, $2 how long a request is remembered, in milliseconds. `offset 0` forces a lookup for each id. */
export const FIND_REQUESTS = `
with ${MOMENT}
select r.id, r.fingerprint, r.answer from unnest($1::text[]) as g(id)
cross join lateral (select * from hf.request where id = g.id offset 0) r cross join moment m
where r.at_ms > m.at_ms - $2::int8`;

export const OVERWRITE_REQUEST = `on conflict (id) do update
  set fingerprint = excluded.fingerprint, at_ms = excluded.at_ms, jobs = excluded.jobs, answer = excluded.answer`;

export const KEEP_REQUESTS = `
with ${MOMENT}
insert into hf.request (id, fingerprint, at_ms, jobs, answer)
select g.id, g.fingerprint, m.at_ms, g.jobs, g.answer
from unnest($1::text[], $2::text[], $3::int4[], $4::text[]) as g(id, fingerprint, jobs, answer) cross join moment m
where ${STILL_OPEN}
${OVERWRITE_REQUEST} returning jobs`;

/**
 * A condition that all given jobs exist. It takes three array parameters, starting at `first`: queue ids, job numbers
 * and earliest enqueue times.
 */
export function areStored(first: number): string {
  return `not exists (
  select from unnest($${first}::int4[], $${first + 1}::int8[], $${first + 2}::int8[]) as g(queue_id, number, at_ms)
  left ${jobOf('g')} where (j.enqueued_at_ms >= g.at_ms) is not true)`;
}

/** Deletes requests that are older than $1 ms. */
export const FORGET_REQUESTS = deleteBatch('hf.request', 'at_ms <= (select hf.now_ms()) - $1::int8');

export const FORGET_WINDOWS = deleteBatch('hf.key_window', 'until_ms <= (select hf.now_ms())');

/** $1 job number. */
export const JOB_IDENTITY = `
select j.enqueued_at_ms as at_ms, j.name, j.payload_text, j.payload_bytes
from ${GIVEN_JOB} ${jobOf('p')} where ${STILL_OPEN}`;
