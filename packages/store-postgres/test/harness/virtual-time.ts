import { migratePostgresStore } from '../../src/index.js';
import type { PostgresHarness } from './test-database.js';

/**
 * Creates the store's tables, and makes its SQL read the time from a table.
 * @returns a function that sets the time
 */
export async function useVirtualTime(harness: PostgresHarness, startMs: number) {
  const { schema } = harness;
  await migratePostgresStore({ connectionString: harness.url, schema });
  await harness.query(`
    create table if not exists ${schema}.virtual_clock (at_ms int8 not null);
    delete from ${schema}.virtual_clock;
    insert into ${schema}.virtual_clock values (${startMs});
    create or replace function ${schema}.now_ms() returns int8 language sql volatile
      as 'select at_ms from ${schema}.virtual_clock';`);
  return (nowMs: number) => harness.control(`update ${schema}.virtual_clock set at_ms = $1`, [nowMs]);
}
