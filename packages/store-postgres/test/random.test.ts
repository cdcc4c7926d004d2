import { storeView } from '@holdfast/contract/internal';
import {
  RANDOM_RUN_TIMEOUT_MS,
  randomSeeds,
  runAllFeatures,
  runStreams,
  sqlStorage,
} from '@holdfast/store-tests/random';
import type { PostgresStore } from '../src/index.js';
import { type PostgresHarness, reusedSchemaTests } from './harness/test-database.js';
import { useVirtualTime } from './harness/virtual-time.js';

const databaseTest = reusedSchemaTests();

/** Of every three enqueues, the wrapped stores run two in a transaction, and give one of those a request id. */
function withTransactions(harness: PostgresHarness) {
  let calls = 0;
  return (store: PostgresStore) =>
    storeView(store, {
      async enqueue(jobs, options) {
        const call = ++calls;
        if (call % 3 === 0) return store.enqueue(jobs, options);
        const { transaction, commit } = await harness.begin();
        const request = call % 3 === 1 && { requestId: `transaction ${call}` };
        return store.enqueue(jobs, { ...request, ...options, transaction }).finally(commit);
      },
    });
}

const SEEDS = randomSeeds(process.env.HOLDFAST_TEST_FULL ? 2 : 1);
const RUNS = [
  ...SEEDS.map((seed) => ({ seed, title: 'all features work together', run: runAllFeatures })),
  ...randomSeeds(1).map((seed) => ({ seed, title: 'streams survive faults', run: runStreams })),
];

for (const { seed, title, run } of RUNS) {
  databaseTest(
    `${title} (HOLDFAST_SEED=${seed})`,
    (harness) =>
      run(async ({ clock, retention }) => {
        const wrap = withTransactions(harness);
        const open = () => harness.open({ retention, session: false, sweepMs: 60_000, pollMs: 60_000 }).then(wrap);
        return sqlStorage(open, await useVirtualTime(harness, clock.now()));
      }, seed),
    RANDOM_RUN_TIMEOUT_MS,
  );
}
