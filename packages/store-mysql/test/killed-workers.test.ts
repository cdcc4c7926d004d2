import { KILLED_WORKERS_TIMEOUT_MS, killLimitedWorkers } from '@holdfast/store-tests/limits';
import { chooseSeed } from '@holdfast/testing/internal';
import { databaseTests } from './harness/test-database.js';
import { proofHarness } from './proof/proof-harness.js';

const databaseTest = databaseTests();
const seed = chooseSeed();

databaseTest(
  `limits hold across four processes that are killed and replaced (seed ${seed})`,
  (harness) => killLimitedWorkers({ opening: proofHarness(harness).worker, open: () => harness.open(), seed }),
  KILLED_WORKERS_TIMEOUT_MS,
);
