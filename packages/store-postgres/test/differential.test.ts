import process from 'node:process';
import { storeView } from '@holdfast/contract/internal';
import { compareWithMemoryStore, type Subject, type SubjectEnvironment, sqlSubject } from '@holdfast/store-tests';
import { chooseSeed } from '@holdfast/testing/internal';
import { it } from 'vitest';
import { ENQUEUE_ROUTES } from './harness/enqueue-routes.js';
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

it.for(Object.keys(ENQUEUE_ROUTES))(
  `enqueues in transactions behave like those of the memory store, with %s (HOLDFAST_SEED=${seed})`,
  { timeout: 60_000 * RUNS },
  async (route, context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    await compareWithMemoryStore({
      seed,
      runs: Math.ceil(RUNS / 2),
      limits: true,
      steps: [40, 40],
      ignoredFields: ['ahead'],
      open: (environment) => open(database.url, environment, route),
    });
  },
);

/** Gives every enqueue a transaction of its own. */
function inTransactions(store, harness: PostgresHarness) {
  const enqueue = async (jobs, options) => {
    const { transaction, commit } = await harness.begin();
    return store.enqueue(jobs, { ...options, transaction }).finally(commit);
  };
  return storeView(store, { enqueue });
}

/** Opens a store that reads the time from a table, has fixed jitter and sweeps only on request. */
async function open(url: string, { clock, retention }: SubjectEnvironment, route?: string): Promise<Subject> {
  const harness = new PostgresHarness(url, { retention, session: false, sweepMs: 60_000, pollMs: 60_000 });
  const setTime = await useVirtualTime(harness, clock.now());
  await harness.query(
    `create or replace function ${harness.schema}.fraction() returns float8 language sql volatile
      as 'select 0.5::float8'`,
  );
  const store = route ? inTransactions(await ENQUEUE_ROUTES[route](harness), harness) : await harness.open();
  return sqlSubject({ store, clock, setTime, close: () => harness.close() });
}
