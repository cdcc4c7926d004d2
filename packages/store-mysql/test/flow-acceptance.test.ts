import {
  exerciseFlows,
  exerciseFlowTransactions,
  FLOW_TEST_TIMEOUT_MS,
  KEEPS_ALL,
  killFlowWorkers,
} from '@holdfast/store-tests/flows';
import { chooseSeed } from '@holdfast/testing';
import { storageOf } from './harness/flow-storage.js';
import { databaseTests } from './harness/test-database.js';
import { proofHarness } from './proof/proof-harness.js';

const databaseTest = databaseTests();
const seed = chooseSeed();

exerciseFlows((title, run) =>
  databaseTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);

exerciseFlowTransactions(databaseTest);

databaseTest(
  `each job is released once although processes are killed (seed ${seed})`,
  (harness) => {
    const { worker } = proofHarness(harness);
    const opening = { ...worker, options: { ...worker.options, retention: KEEPS_ALL } };
    return killFlowWorkers(opening, () => harness.open({ retention: KEEPS_ALL }), seed);
  },
  FLOW_TEST_TIMEOUT_MS,
);
