import { TcpProxy } from '@holdfast/store-tests';
import { checkExhaustedPool, exercisePools } from '@holdfast/store-tests/suites';
import mysql from 'mysql2/promise';
import { expect, onTestFinished, vi } from 'vitest';
import { openMysqlStore } from '../../src/index.js';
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

for (const waitForConnections of [true, false]) {
  databaseTest(`reports an exhausted shared pool with waitForConnections: ${waitForConnections}`, async (harness) => {
    await harness.migrate();
    const pool = mysql.createPool({ uri: harness.url, connectionLimit: 2, waitForConnections });
    onTestFinished(() => pool.end());
    const store = await harness.open({ pool, session: false, sweepMs: 60_000, callTimeoutMs: 500 });
    await checkExhaustedPool(store, () => vi.waitFor(() => pool.getConnection()), 'connectionLimit');
  });
}

databaseTest("reports that the store's own pool is exhausted", async ({ url }) => {
  const { pool, end } = checkedConnection({ connectionString: url, connectTimeoutMs: 500, callTimeoutMs: 500 }).pool(1);
  onTestFinished(end);
  await pool.getConnection();
  await expect(pool.getConnection()).rejects.toThrow(/1 of 1 connections in use.*connectionsMax/);
});

databaseTest('does not blame a pool that is full of attempts to connect', async (harness) => {
  const { proxy, url } = await TcpProxy.before(harness.url, 3306);
  const pool = mysql.createPool({ uri: url, connectionLimit: 1 });
  onTestFinished(() => proxy.close());
  proxy.swallow();
  await expect(openMysqlStore({ pool, session: false, callTimeoutMs: 100 })).rejects.toThrow('cannot be reached');
});
