import { FLOW_TEST_TIMEOUT_MS } from '@holdfast/store-tests/flows';
import { exerciseStreams, killWhileStreaming } from '@holdfast/store-tests/streams';
import { storageOf } from './harness/flow-storage.js';
import { databaseTests } from './harness/test-database.js';
import { proofHarness } from './proof/proof-harness.js';

const databaseTest = databaseTests();

exerciseStreams((title, run) =>
  databaseTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);

databaseTest('a stream survives a killed worker', async (harness) => {
  const { worker, open } = proofHarness(harness);
  await harness.migrate();
  await killWhileStreaming(worker, open);
});
