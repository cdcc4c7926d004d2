import { SqlText } from '../../src/sql/sql-text.js';
import type { MysqlHarness } from './test-database.js';

/** The `now` of an `Environment` that reads the time that `useVirtualTime` sets. */
export const VIRTUAL_NOW = new SqlText('(select v.at_ms from hf.virtual_clock v)');

/**
 * Creates the store's tables, and one that holds the time.
 * @returns a function that sets the time
 */
export async function useVirtualTime(harness: MysqlHarness, startMs: number) {
  await harness.migrate();
  await harness.control(`
    create table if not exists hf.virtual_clock (at_ms bigint not null);
    delete from hf.virtual_clock;
    insert into hf.virtual_clock values (${startMs})`);
  return (nowMs: number) => harness.control(`update hf.virtual_clock set at_ms = ${nowMs}`);
}
