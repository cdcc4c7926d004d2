import { FLOW_TEST_TIMEOUT_MS } from '@holdfast/store-tests/flows';
import { exerciseStreams, killWhileStreaming, streamOnExhaustedPool } from '@holdfast/store-tests/streams';
import pg from 'pg';
import { onTestFinished } from 'vitest';
import { pgTransaction } from '../src/index.js';
import { storageOf } from './harness/flow-storage.js';
import { databaseTests, reusedSchemaTests } from './harness/test-database.js';
import { proofHarness } from './proof/proof-harness.js';

const databaseTest = databaseTests();
const virtualTimeTest = reusedSchemaTests();

exerciseStreams((title, run) =>
  virtualTimeTest(title, (harness) => run((clock) => storageOf(harness, clock)), FLOW_TEST_TIMEOUT_MS),
);

databaseTest('a stream survives a killed worker', async (harness) => {
  const { worker, open } = proofHarness(harness);
  await (await open()).close();
  await killWhileStreaming(worker, open);
});

databaseTest('transaction steps stream while they hold every connection of a shared pool', async (harness) => {
  await (await harness.open()).close();
  const pool = new pg.Pool({ connectionString: harness.url, max: 2 });
  onTestFinished(() => pool.end());
  await streamOnExhaustedPool(await harness.open({ connectionString: undefined, pool, session: false }), async () => {
    const client = await pool.connect();
    await client.query('begin');
    return { transaction: pgTransaction(client), commit: () => client.query('commit').then(() => client.release()) };
  });
});
