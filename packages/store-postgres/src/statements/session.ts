import { SEAL_VERSION } from '@holdfast/sql-store/internal';

export const NEXT_PROCESS = "select nextval('hf.process_id')::int4 as id";

/** Registers process $1, which must already hold its lock, and deletes the rows of crashed processes. */
export const OPENED = `
with gone as (
  delete from hf.process p where pg_try_advisory_xact_lock('hf.process'::regclass::oid::int4, p.id) returning 1),
added as (insert into hf.process (id, opened_at_ms, host, pid) values ($1, hf.now_ms(), $2, $3))
select count(*) as lost from gone`;

/**
 * Makes the server close the connection and release its locks after $1 ms without traffic. Before PostgreSQL 14, only
 * the TCP settings exist.
 */
export const END_WHEN_SILENT = `
select set_config(v.name, v.setting::text, false) from (
  values ('idle_session_timeout', $1::int8), ('tcp_user_timeout', $1), ('tcp_keepalives_idle', $1 / 3000),
    ('tcp_keepalives_interval', $1 / 3000), ('tcp_keepalives_count', 2)) v(name, setting)
where current_setting(v.name, true) is not null`;

/** Held as long as the connection lives, so a registered process whose lock is free has crashed. */
export const HOLD_PROCESS = `select pg_advisory_lock('hf.process'::regclass::oid::int4, $1::int4)`;
export const LEADER_LOCK = "'hf.queue'::regclass::oid::int4, 0";
export const LEAD = `select pg_try_advisory_lock(${LEADER_LOCK}) as leads`;
export const NOTIFY = 'select pg_notify($1, $2)';
export const CLOSED = 'delete from hf.process where id = $1';

const META_COLUMNS = 'store_id, cluster, hf.now_ms() as at_ms';

/** Only the first process to open the store gets `is_new`. */
export const META = `
with first as (update hf.meta set opened = true where not opened returning 1)
select ${META_COLUMNS}, exists (select from first) as is_new from hf.meta`;

export const READ_META = `select ${META_COLUMNS}, false as is_new from hf.meta`;

export const READ_SEAL = `
select what as target, round(extract(epoch from ran_at) * 1000)::int8 as at_ms from hf.migration where version = ${SEAL_VERSION}`;

const MARKS = "coalesce(current_setting('holdfast.calls', true), '')";

/** Managed services revoke or disable some functions, and one that fails would abort an application's transaction. */
export const ALL_MAY_READ_START_TIME = `
select pg_postmaster_start_time() is not null
  and has_function_privilege('public', 'pg_postmaster_start_time()', 'execute') as value`;

/**
 * The start time tells a server even from its physical copies. Without it, a database differs only in its OID and the
 * server's port. No setting of a session changes the result.
 */
export function identityColumn(hasStartTime: boolean): string {
  const server = hasStartTime
    ? '(extract(epoch from pg_postmaster_start_time()) * 1e6)::int8'
    : "current_setting('port'), (select oid from pg_database where datname = current_database())";
  return `hashtextextended(concat_ws(' ', current_database(), ${server}), 0)::text as identity`;
}

/**
 * The start of a call's first query, which ends with `identityColumn`. It adds a random mark to a transaction-local
 * setting. Unlike the transaction id, the mark also disappears on a rollback to a savepoint.
 */
export const BEGIN_CALL = `
select pg_current_xact_id()::text as id, current_setting('transaction_isolation') as level,
  left(set_config('holdfast.calls', left(gen_random_uuid()::text, 9) || ${MARKS}, true), 9) as mark,`;

export function isMarked(parameter: number): string {
  return `strpos(${MARKS}, $${parameter}::text) > 0`;
}

export const TRANSACTION_STATUSES = 'select id, pg_xact_status(id::xid8) as status from unnest($1::text[]) id';
export const CALL_STATUS = `select pg_xact_status($1::text::xid8) as status, ${isMarked(2)} as is_open`;
export const TIME = 'select hf.now_ms() as at_ms';

export const WAL_POSITION = 'select pg_current_wal_lsn()::text as value';
export const STORED_BYTES = `
select sum(pg_total_relation_size(oid))::int8 as value from pg_class
where relkind = 'r' and relnamespace = (select relnamespace from pg_class where oid = 'hf.job'::regclass)`;
