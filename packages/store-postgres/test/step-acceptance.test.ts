import { FLOW_TEST_TIMEOUT_MS } from '@holdfast/store-tests/flows';
import { exerciseSteps, exerciseStepTransactions, killInTransaction } from '@holdfast/store-tests/steps';
import { storageOf } from './harness/flow-storage.js';
import { databaseTests, reusedSchemaTests } from './harness/test-database.js';
import { proofHarness } from './proof/proof-harness.js';

const CONNECT = new URL('./proof/connect.mjs', import.meta.url);
const databaseTest = databaseTests();
const virtualTimeTest = reusedSchemaTests();

exerciseSteps((title, run) =>
  virtualTimeTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);

exerciseStepTransactions(databaseTest);

databaseTest(
  'a transaction step inserts one row although processes are killed before and after the commit',
  (harness) => killInTransaction(proofHarness(harness), harness.url, CONNECT),
  FLOW_TEST_TIMEOUT_MS,
);
