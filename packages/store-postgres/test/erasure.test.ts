import { exerciseErasure, FLOW_TEST_TIMEOUT_MS } from '@holdfast/store-tests/flows';
import { storageOf } from './harness/flow-storage.js';
import { reusedSchemaTests } from './harness/test-database.js';

const virtualTimeTest = reusedSchemaTests();

exerciseErasure((title, run) =>
  virtualTimeTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);
