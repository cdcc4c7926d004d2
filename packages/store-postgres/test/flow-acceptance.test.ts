import { exerciseFlows, exerciseFlowTransactions, FLOW_TEST_TIMEOUT_MS } from '@holdfast/store-tests/flows';
import { storageOf } from './harness/flow-storage.js';
import { databaseTests, reusedSchemaTests } from './harness/test-database.js';

const databaseTest = databaseTests();
const virtualTimeTest = reusedSchemaTests();

exerciseFlows((title, run) =>
  virtualTimeTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);

exerciseFlowTransactions(databaseTest);
