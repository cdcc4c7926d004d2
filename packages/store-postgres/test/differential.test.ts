import process from 'node:process';
import { compareWithMemoryStore, type Subject, type SubjectEnvironment, sqlSubject } from '@holdfast/store-tests';
import { chooseSeed } from '@holdfast/testing';
import { it } from 'vitest';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from './harness/test-database.js';
import { useVirtualTime } from './harness/virtual-time.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 2);

const database = await findTestDatabase();

it.for(['without', 'with'])(
  `the PostgreSQL store behaves like the memory store %s limits (HOLDFAST_SEED=${seed}, ${RUNS} runs)`,
  {
    timeout: 60_000 * RUNS,
  },
  async (mix, context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    await compareWithMemoryStore({
      seed,
      runs: RUNS,
      limits: mix === 'with',
      steps: [40, 40],
      // The contract lets a store omit this field.
      ignoredFields: ['ahead'],
      open: (environment) => open(database.url, environment),
    });
  },
);

/** Opens a store that reads the time from a table, has fixed jitter and sweeps only on request. */
async function open(url: string, { clock, retention }: SubjectEnvironment): Promise<Subject> {
  const harness = new PostgresHarness(url, { retention, session: false, sweepMs: 60_000, pollMs: 60_000 });
  const setTime = await useVirtualTime(harness, clock.now());
  await harness.query(
    `create or replace function ${harness.schema}.fraction() returns float8 language sql volatile
      as 'select 0.5::float8'`,
  );
  const store = await harness.open();
  return sqlSubject({ store, clock, setTime, close: () => harness.close() });
}
