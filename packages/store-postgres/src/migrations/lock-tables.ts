/**
 * Locks tables that running processes use, before a migration alters them. Their statements lock the same tables in
 * various orders, and an application's transaction can hold a lock for long. The migration therefore backs off after a
 * short wait, instead of causing a deadlock or blocking every call behind it.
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
