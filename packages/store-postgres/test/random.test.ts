import { RANDOM_RUN_TIMEOUT_MS, randomSeeds, runAllFeatures, sqlStorage } from '@holdfast/store-tests/random';
import { reusedSchemaTests } from './harness/test-database.js';
import { useVirtualTime } from './harness/virtual-time.js';

const databaseTest = reusedSchemaTests();

for (const seed of randomSeeds(2)) {
  databaseTest(
    `all features work together (HOLDFAST_SEED=${seed})`,
    (harness) =>
      runAllFeatures(async ({ clock, retention }) => {
        const open = () => harness.open({ retention, session: false, sweepMs: 60_000, pollMs: 60_000 });
        return sqlStorage(open, await useVirtualTime(harness, clock.now()));
      }, seed),
    RANDOM_RUN_TIMEOUT_MS,
  );
}
