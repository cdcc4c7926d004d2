/** How long an attempt waits for its first table, while it holds no other. */
const FIRST_WAIT_MS = 200;
/** The most that it waits for all other tables. Both together stay below the default `deadlock_timeout` of a second. */
const OTHER_WAITS_MS = 400;
/** How long attempts continue while the tables are busy with short calls. */
const BUSY_TIMEOUT_MS = 20_000;

/**
 * Locks all of the tables that exist, or fails once one of them has been unavailable for `timeoutMs`.
 *
 * Calls lock tables in various orders, so one may hold the next table while it waits for a table that is already locked
 * here. The attempt then releases everything, before the server would abort that call as a deadlock, and the next
 * attempt starts with the contended table. Most attempts give up within milliseconds, so that many can be made; a few
 * wait long enough for slow calls. Between attempts, calls run on average for as long as they were blocked.
 */
export function lockForUpgrade(tables: readonly string[], timeoutMs: number): string {
  return `do $$
declare
  tables regclass[] := array_remove(array[${tables.map((table) => `to_regclass('hf.${table}')`).join(', ')}], null);
  usual_timeout text := current_setting('lock_timeout');
  deadline timestamptz := clock_timestamp() + interval '${Math.max(timeoutMs, BUSY_TIMEOUT_MS)} ms';
  blocked_since timestamptz := clock_timestamp();
  started timestamptz;
  wait_ms int4;
  wanted regclass;
begin
  loop
    started := clock_timestamp();
    wait_ms := 1 + random() ^ 8 * ${Math.floor(OTHER_WAITS_MS / tables.length)};
    begin
      foreach wanted in array tables loop
        perform set_config('lock_timeout', (case wanted when tables[1] then ${FIRST_WAIT_MS} else wait_ms end)::text, true);
        execute format('lock table %s', wanted);
      end loop;
      perform set_config('lock_timeout', usual_timeout, true);
      return;
    exception when lock_not_available or deadlock_detected then
      if wanted <> tables[1] then blocked_since := started; end if;
      tables := wanted || array_remove(tables, wanted);
    end;
    exit when clock_timestamp() > least(deadline, blocked_since + interval '${timeoutMs} ms');
    perform pg_sleep_for((clock_timestamp() - started) * random() * 2);
  end loop;
  raise lock_not_available using
    message = format('the migration could not lock %s; end the open transactions that use it and try again', wanted);
end $$;`;
}
