import { exerciseErasure, FLOW_TEST_TIMEOUT_MS } from '@holdfast/store-tests/flows';
import { storageOf } from './harness/flow-storage.js';
import { databaseTests } from './harness/test-database.js';

const databaseTest = databaseTests();

exerciseErasure((title, run) =>
  databaseTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);
