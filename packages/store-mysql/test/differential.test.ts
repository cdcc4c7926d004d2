import process from 'node:process';
import { compareWithMemoryStore, type Subject, type SubjectEnvironment, sqlSubject } from '@holdfast/store-tests';
import { chooseSeed } from '@holdfast/testing/internal';
import { it } from 'vitest';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from './harness/test-database.js';
import { useVirtualTime, VIRTUAL_NOW } from './harness/virtual-time.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 2);

const database = await findTestDatabase();

it.for(['without', 'with'])(
  `the MySQL store behaves like the memory store %s limits (HOLDFAST_SEED=${seed}, ${RUNS} runs)`,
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
async function open(url: string, { clock, random, retention }: SubjectEnvironment): Promise<Subject> {
  const harness = new MysqlHarness(url, { retention, session: false, sweepMs: 60_000, pollMs: 60_000 });
  const setTime = await useVirtualTime(harness, clock.now());
  const store = await harness.open({}, { now: VIRTUAL_NOW, random });
  return sqlSubject({ store, clock, setTime, close: () => harness.close() });
}
