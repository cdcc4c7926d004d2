/**
 * Part of the SQL of released migrations, so it must not change. The migrator already holds these locks when it runs.
 * A new migration only lists its tables in `Migration.locks`.
 */
export function lockTables(tables: readonly string[], attempts = 100): string {
  return `do $$
declare
  usual_timeout text := current_setting('lock_timeout');
begin
  perform set_config('lock_timeout', '100ms', true);
  for attempt in 1..${attempts} loop
    begin
      lock table ${tables.map((table) => `hf.${table}`).join(', ')};
      perform set_config('lock_timeout', usual_timeout, true);
      return;
    exception when lock_not_available or deadlock_detected then
      perform pg_sleep(0.1);
    end;
  end loop;
  raise lock_not_available using
    message = 'the migration could not lock the job tables; end the open transactions that use them and try again';
end $$;`;
}
