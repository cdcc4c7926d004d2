import process from 'node:process';
import { compareWithMemoryStore, type Subject, type SubjectEnvironment, sqlSubject } from '@holdfast/store-tests';
import { chooseSeed } from '@holdfast/testing';
import { it } from 'vitest';
import { migrateMysqlStore } from '../src/index.js';
import { SqlText } from '../src/sql/sql-text.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from './harness/test-database.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 2);

const database = await findTestDatabase();

it(`the MySQL store behaves like the memory store (HOLDFAST_SEED=${seed}, ${RUNS} runs)`, {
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
async function open(url: string, { clock, random, retention }: SubjectEnvironment): Promise<Subject> {
  const harness = new MysqlHarness(url, { retention, session: false, sweepMs: 60_000, pollMs: 60_000 });
  const { schema } = harness;
  await migrateMysqlStore({ connectionString: harness.url, schema });
  await harness.query(`create table ${schema}.virtual_clock (at_ms bigint not null)`);
  await harness.query(`insert into ${schema}.virtual_clock values (${clock.now()})`);
  const now = new SqlText('(select v.at_ms from hf.virtual_clock v)');
  const setTime = (nowMs: number) => harness.query(`update ${schema}.virtual_clock set at_ms = ?`, [nowMs]);
  const store = await harness.open({}, { now, random });
  return sqlSubject({ store, clock, setTime, close: () => harness.close() });
}
