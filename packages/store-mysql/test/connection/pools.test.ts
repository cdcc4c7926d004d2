import { TcpProxy } from '@holdfast/store-tests';
import { exercisePools } from '@holdfast/store-tests/suites';
import { expect, onTestFinished } from 'vitest';
import { checkedConnection } from '../../src/options.js';
import { databaseTests } from '../harness/test-database.js';

const databaseTest = databaseTests();

exercisePools(databaseTest, 3306);

databaseTest('a call gets a new connection only after the server has confirmed its settings', async (harness) => {
  await harness.migrate();
  const { proxy, url } = await TcpProxy.before(harness.url, 3306);
  const { pool, end } = checkedConnection({ connectionString: url }).pool(1);
  onTestFinished(() => end().then(() => proxy.close()));
  proxy.delayAt('wait_timeout', async () => proxy.down());
  await expect(pool.getConnection()).rejects.toMatchObject({ fatal: true });
  proxy.up();
  (await pool.getConnection()).release();
});
