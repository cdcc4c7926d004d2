import process from 'node:process';
import { compareWithMemoryStore, type Subject, type SubjectEnvironment, sqlSubject } from '@holdfast/store-tests';
import { chooseSeed } from '@holdfast/testing';
import { it } from 'vitest';
import { migratePostgresStore } from '../src/index.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from './harness/test-database.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 2);

const database = await findTestDatabase();

it(`the PostgreSQL store behaves like the memory store (HOLDFAST_SEED=${seed}, ${RUNS} runs)`, {
  timeout: 60_000 * RUNS,
}, async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  await compareWithMemoryStore({
    seed,
    runs: RUNS,
    steps: [40, 40],
    // The contract lets a store omit this field.
    ignoredFields: ['ahead'],
    open: (environment) => open(database.url, environment),
  });
});

/** Opens a store that reads the time from a table, has fixed jitter and sweeps only on request. */
async function open(url: string, { clock, retention }: SubjectEnvironment): Promise<Subject> {
  const harness = new PostgresHarness(url, { retention, session: false, sweepMs: 60_000, pollMs: 60_000 });
  const { schema } = harness;
  await migratePostgresStore({ connectionString: harness.url, schema });
  await harness.query(`
    create table if not exists ${schema}.virtual_clock (at_ms int8 not null);
    insert into ${schema}.virtual_clock values (${clock.now()});
    create or replace function ${schema}.now_ms() returns int8 language sql volatile
      as 'select at_ms from ${schema}.virtual_clock';
    create or replace function ${schema}.fraction() returns float8 language sql volatile as 'select 0.5::float8';`);
  const setTime = (nowMs: number) => harness.query(`update ${schema}.virtual_clock set at_ms = $1`, [nowMs]);
  const store = await harness.open();
  return sqlSubject({ store, clock, setTime, close: () => harness.close() });
}
