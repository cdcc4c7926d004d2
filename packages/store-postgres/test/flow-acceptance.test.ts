import {
  exerciseFlows,
  exerciseFlowTransactions,
  FLOW_TEST_TIMEOUT_MS,
  type FlowStorage,
  KEEPS_ALL,
  killFlowWorkers,
} from '@holdfast/store-tests/flows';
import { chooseSeed, type VirtualClock } from '@holdfast/testing';
import { databaseTests, type PostgresHarness } from './harness/test-database.js';
import { useVirtualTime } from './harness/virtual-time.js';
import { proofHarness } from './proof/proof-harness.js';

const databaseTest = databaseTests();
const seed = chooseSeed();

exerciseFlows((title, run) =>
  databaseTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);

exerciseFlowTransactions(databaseTest);

databaseTest(
  `F7: each job is released once although processes are killed (seed ${seed})`,
  (harness) => {
    const { worker } = proofHarness(harness);
    const opening = { ...worker, options: { ...worker.options, retention: KEEPS_ALL } };
    return killFlowWorkers(opening, () => harness.open({ retention: KEEPS_ALL }), seed);
  },
  FLOW_TEST_TIMEOUT_MS,
);

async function storageOf(harness: PostgresHarness, clock: VirtualClock): Promise<FlowStorage> {
  const open: FlowStorage['open'] = (retention) => harness.open({ retention, pollMs: 20, sweepMs: 50 });
  return { open, connect: open, setTime: await useVirtualTime(harness, clock.now()) };
}
