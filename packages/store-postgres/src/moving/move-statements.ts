import { SEAL_VERSION, SEALED_WORDS } from '@holdfast/sql-store/internal';
import { ALL_JOBS, FACT_COLUMNS, fromAnyState } from '../sql/fragments.js';
import { FOLLOWS } from '../statements/followers.js';

const STATE = `case when r.number is not null then 'ready' when s.number is not null then 'scheduled'
  when l.number is not null then 'leased' else e.state end`;

const JOINS = `left join hf.ready r on r.number = p.number left join hf.scheduled s on s.number = p.number
  left join hf.lease l on l.number = p.number left join hf.ended e on e.number = p.number`;

const COUNTERS = ['job_number', 'token', 'end_number', 'process_id'] as const;

/** The next value of each sequence. Sequences ignore the transaction's snapshot. */
export const STORE_COUNTERS = `
select m.store_id, hf.now_ms() as at_ms, ${COUNTERS.map((name) => `(select last_value + is_called::int from hf.${name}) as next_${name}`).join(', ')}
from hf.meta m`;

/** Identifies the server and database, whichever address was used. Not every role can read the system identifier. */
export const DATABASE = `
select extract(epoch from pg_postmaster_start_time())::text || '/' || oid as database from pg_database where datname = current_database()`;

/** Blocks processes that are opening the store, because they insert into this table, and other moves. */
export const BLOCK_OPENING = 'lock table hf.process in share row exclusive mode';

/** Every change to a job, queue, key or entry writes to one of these. */
const DATA_TABLES = 'entry_stripe entry job lease ended ready scheduled queue key_holder request'
  .split(' ')
  .map((table) => `hf.${table}`);

/** Waits for current writers and blocks new ones. */
export const BLOCK_WRITES = `lock table ${DATA_TABLES.join(', ')} in share mode`;

export const RECORD_SEAL = `
insert into hf.migration (version, what, ran_at) values (${SEAL_VERSION}, $1, to_timestamp($2::float8 / 1000))
on conflict (version) do nothing returning 1`;

/** Unlike a row, a trigger also stops a transaction with an older snapshot, and it costs other stores nothing. */
export const REJECT_WRITES = [
  `create or replace function hf.reject_write() returns trigger language plpgsql as $$
begin
  raise object_not_in_prerequisite_state using message = 'This store was ${SEALED_WORDS}';
end $$`,
  ...DATA_TABLES.map(
    (table) => `create trigger sealed before insert or update or delete on ${table} execute function hf.reject_write()`,
  ),
];

export const ALLOW_WRITES = 'drop function if exists hf.reject_write cascade';
export const DELETE_SEAL = `delete from hf.migration where version = ${SEAL_VERSION} returning 1`;

/** Blocks all readers and writers until the import commits. */
export const BLOCK_ALL = 'lock table hf.meta, hf.queue, hf.job in access exclusive mode';

/** A process that has the store open. Crashed processes hold no lock. */
export const OPEN_PROCESS = `
select p.host, p.pid from hf.process p
where not pg_try_advisory_xact_lock('hf.process'::regclass::oid::int4, p.id) limit 1`;

export const LIVE_LEASE = `
select l.worker, count(*) over () as leases from hf.lease l where l.deadline_ms > hf.now_ms() order by l.deadline_ms desc limit 1`;

/** Recent worker heartbeats, except those of processes that are known to have ended. */
export const RECENT_HEARTBEATS = `
select c.process_id, c.told_at_ms, hf.now_ms() - c.told_at_ms as ago_ms from hf.crew c
where c.told_at_ms > hf.now_ms() - $1::int8 and c.process_id not in (select id from hf.process)`;

export const SLEEP = 'select 1 from pg_sleep(0.5)';

export const NONEMPTY_STORE_ID = `
select store_id from hf.meta where exists (select from hf.queue) or exists (select from hf.job)
  or exists (select from hf.request) or exists (select from hf.entry)`;

/** The only trace of a process without a session that has an empty store open. */
export const WAS_OPENED = 'select from hf.meta where opened';

export const COUNT_JOBS = `
select q.name as queue, x.state, x.count from (
  select queue_id, 'ready' as state, count(*) as count from hf.ready group by queue_id
  union all select queue_id, 'scheduled', count(*) from hf.scheduled group by queue_id
  union all select queue_id, 'leased', count(*) from hf.lease group by queue_id
  union all select queue_id, state, count(*) from hf.ended group by queue_id, state) x
join hf.queue q on q.id = x.queue_id`;

export const ALL_QUEUES = 'select * from hf.queue order by id';

export const SIZES = `
select p.number, j.payload_size from (select number, queue_id from ${ALL_JOBS} p where number > $1 order by number limit $2) p
join hf.job j on j.queue_id = p.queue_id and j.number = p.number order by p.number`;

export const EXPORT_JOBS = `
select j.number, q.name as queue, j.name, ${STATE} as state,
  ${fromAnyState('priority', 'attempts', 'run_at_ms', 'group_key', 'group_position', 'cost', 'notice_tag')},
  j.max_attempts, j.enqueued_at_ms, s.suspended_run_at_ms, ${FOLLOWS} as follows,
  coalesce(r.debounced_since_ms, s.debounced_since_ms) as debounced_since_ms,
  coalesce(r.updated_at_ms, s.updated_at_ms, l.leased_at_ms, e.ended_at_ms) as updated_at_ms,
  coalesce(r.rank_ms, s.rank_ms, l.rank_ms) as rank_ms, coalesce(r.expires_at_ms, s.expires_at_ms) as expires_at_ms,
  j.payload_size, j.payload_text, j.payload_bytes, ${FACT_COLUMNS}, j.dedupe_key, j.cloned_from,
  j.backoff_base_ms, j.backoff_max_ms, j.backoff_doubles, j.backoff_jitter, j.backoff_name,
  l.token, l.worker, l.leased_at_ms, l.lease_ms,
  e.end_number, e.result_text, e.result_bytes, e.result_size, e.cancel_cause, e.token as acked_token, e.worker as acked_worker,
  e.leased_at_ms as acked_leased_at_ms, k.until_ms as held_until_ms, w.until_ms as window_until_ms
from ${ALL_JOBS} p join hf.job j on j.queue_id = p.queue_id and j.number = p.number ${JOINS} join hf.queue q on q.id = j.queue_id
left join hf.key_holder k on k.number = p.number
left join hf.key_window w on w.queue_id = j.queue_id and w.key = j.dedupe_key and w.number = j.number
where p.number between $1 and $2 order by p.number`;

export const ATTEMPTS = 'select * from hf.attempt where number between $1 and $2 order by number, token';
export const NOTES = 'select * from hf.note where number between $1 and $2 order by number, token';
export const ACTIONS = `
select a.*, f.name as from_queue, o.name as to_queue from hf.act a
left join hf.queue f on f.id = a.from_queue_id left join hf.queue o on o.id = a.to_queue_id
where a.number between $1 and $2 order by a.number, a.id`;

/** Only the windows of deleted jobs. The others are exported with their job. */
export const CORRECTIONS = `
select number, correction, called_at_ms from hf.key_check where number between $1 and $2 order by number, id`;

export const WINDOWS = `
select q.name as queue, w.queue_id, w.key, w.number, w.until_ms from hf.key_window w join hf.queue q on q.id = w.queue_id
where (w.queue_id, w.key) > ($1, $2) and not exists (
  select from hf.job j where j.number = w.number and j.queue_id = w.queue_id and j.dedupe_key = w.key)
order by w.queue_id, w.key limit $3`;

export const REQUESTS = `
select id, at_ms from hf.request where at_ms >= $1 and (at_ms > $1 or id > $2) order by at_ms, id limit $3`;
export const REQUESTS_OF = 'select id, fingerprint, at_ms, answer from hf.request where id = any($1::text[])';

const NEXT_ENTRIES = 'from hf.entry where (namespace, entry_key) > ($1, $2) order by namespace, entry_key limit $3';
export const ENTRY_SIZES = `select value_size ${NEXT_ENTRIES}`;
export const ENTRIES = `select * ${NEXT_ENTRIES}`;

export const SCOPES = 'select * from hf.limit_scope where scope_key > $1 order by scope_key limit $2';
