/**
 * Keeps ids from being reused after a failover or a restore: see "Failovers and restores" in
 * docs/internals/sql-stores.md.
 *
 * The state is in sequences because they ignore transactions: a call in an application's transaction blocks nobody, and
 * its rollback undoes nothing. For the same reason, `protect_ids` releases its lock by rolling back a block.
 *
 * `protect_ids` runs with its owner's rights, because `setval` needs a privilege that the application's role may lack.
 * It must call no function and select from no relation in the schema: the schema's owner could replace those with code
 * of their own, which would then run as the role that migrated, often a superuser.
 */
export const ID_PROTECTION = `
create sequence hf.last_incarnation minvalue 0;
create sequence hf.last_skip_ms;
create sequence hf.last_skipped_queue;

create function hf.protect_ids(forced boolean) returns int8 language plpgsql volatile
  security definer set search_path = pg_catalog, pg_temp as $$
declare
  started numeric;
  incarnation int8;
  recorded int8 := pg_sequence_last_value('hf.last_incarnation');
  seconds numeric;
  counter regclass;
  drawn int8;
begin
  begin
    started := extract(epoch from pg_postmaster_start_time());
  exception when insufficient_privilege or feature_not_supported or undefined_function then null;
  end;
  incarnation := hashtextextended(concat_ws(' ', started, current_database(), 'hf.job_number'::regclass::oid), 0)
    & ${2 ** 52 - 1};
  if recorded is null then recorded := setval('hf.last_incarnation', incarnation); end if;
  if not forced and incarnation = recorded then return incarnation; end if;
  if forced and not has_sequence_privilege(session_user, 'hf.job_number', 'usage') then
    raise insufficient_privilege using message = 'permission denied for sequence job_number';
  end if;
  begin
    perform pg_advisory_xact_lock('hf.last_incarnation'::regclass::oid::int4, 0);
    if forced or incarnation <> pg_sequence_last_value('hf.last_incarnation') then
      seconds := extract(epoch from clock_timestamp());
      foreach counter in array array['hf.job_number', 'hf.token'] loop
        drawn := nextval(counter);
        perform setval(counter, case when drawn < seconds * 1e6 then (seconds * 1e6)::int8 else drawn + ${2 ** 30} end);
      end loop;
      foreach counter in array array[pg_get_serial_sequence('hf.queue', 'id'), 'hf.process_id'] loop
        perform setval(counter, greatest(nextval(counter) + 1000, seconds::int8 - ${Date.UTC(2025, 0) / 1000}));
      end loop;
      perform setval('hf.last_skipped_queue', currval(pg_get_serial_sequence('hf.queue', 'id')));
      perform setval('hf.last_skip_ms', (seconds * 1000)::int8);
      perform setval('hf.last_incarnation', incarnation);
    end if;
    raise sqlstate 'HF001';
  exception when sqlstate 'HF001' then null;
  end;
  return incarnation;
end $$;

create function hf.require_queues(ids int4[], problem text) returns boolean language plpgsql stable as $$
declare
  queue_id int4;
begin
  for queue_id in select distinct unnest(ids) loop
    -- A queue that was created since the last skip cannot be lost, but may be newer than the transaction's snapshot.
    continue when current_setting('transaction_isolation') <> 'read committed'
      and queue_id > coalesce(pg_sequence_last_value('hf.last_skipped_queue'), 0);
    if not exists (select from hf.queue where id = queue_id) then raise foreign_key_violation using message = problem; end if;
  end loop;
  return true;
end $$;

grant execute on function hf.protect_ids, hf.require_queues to public;
grant select on hf.last_incarnation, hf.last_skip_ms, hf.last_skipped_queue to public;
select hf.protect_ids(false);
`;
