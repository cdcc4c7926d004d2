const DEAD_ROWS = ['ready', 'lease'].map((table) => `pg_stat_get_dead_tuples('hf.${table}'::regclass)`).join(' + ');

/**
 * What holds back vacuum the most, as a `Horizon`. Every role can read these columns, except `xact_start`. A transaction
 * that has written also holds back everyone's snapshots, in all databases, so it wins a tie with them.
 */
export const VACUUM_HORIZON = `
select json_build_object('holder', holder, 'xid', xid::text, 'dead_rows', ${DEAD_ROWS},
  'age_ms', extract(epoch from clock_timestamp() - since) * 1000) as value
from (
  select format('the transaction of backend %s (%s)', pid, concat_ws(', ', 'user ' || usename, nullif(application_name, ''))) as holder,
    x.*, xact_start as since
  from pg_stat_activity cross join lateral (values (backend_xid, true), (backend_xmin, false)) x(xid, has_written)
  where usename is not null and pid <> pg_backend_pid() and pid not in (select pid from pg_stat_progress_vacuum)
    and (has_written or datname is null or datname = current_database())
  union all select 'the prepared transaction ' || gid, transaction, true, prepared from pg_prepared_xacts
  union all select 'a transaction on the standby of replication slot ' || slot_name, xmin, false, null from pg_replication_slots) h
where xid is not null order by age(xid) desc, has_written desc, since limit 1`;
