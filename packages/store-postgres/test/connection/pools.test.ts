import { TcpProxy } from '@holdfast/store-tests';
import { checkExhaustedPool, checkFullServer, exercisePools, USER_CONNECTIONS } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect, it, onTestFinished, vi } from 'vitest';
import { openPostgresStore } from '../../src/index.js';
import { checkedConnection } from '../../src/options.js';
import { databaseTests } from '../harness/test-database.js';

const databaseTest = databaseTests();

exercisePools(databaseTest, 5432);

databaseTest('a claim that timed out does not keep running on the server and lease jobs', async (harness) => {
  await (await harness.open()).close();
  const store = await harness.open({ callTimeoutMs: 1000 });
  await store.sweepNow();
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const { transaction, commit } = await harness.begin();
  await transaction.run(`lock table ${harness.schema}.lease`, []);
  const claim = store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  await expect(claim).rejects.toMatchObject({ code: 'STORE_FAILED' });
  const waiting = `select pid from pg_locks where relation = '${harness.schema}.lease'::regclass and not granted`;
  await vi.waitFor(async () => expect(await harness.query(waiting)).toEqual([]), 5000);
  await commit();
  expect(await store.leases(1)).toEqual([]);
});

databaseTest('calls wait for the open connections of a full server', async (harness) => {
  const { schema } = harness;
  await harness.query(`create role ${schema} login password 'secret' connection limit ${USER_CONNECTIONS};
    create schema ${schema} authorization ${schema}`);
  const url = Object.assign(new URL(harness.url), { username: schema, password: 'secret' });
  await checkFullServer(harness, url.href, 5432).finally(() =>
    harness.query(`drop owned by ${schema} cascade; drop role ${schema}`),
  );
});

databaseTest('an application can end its pool before the store is closed', async ({ url, schema }) => {
  const pool = new pg.Pool({ connectionString: url });
  const store = await openPostgresStore({ pool, schema });
  void pool.end();
  await vi.waitFor(() => expect(pool.ended).toBe(true), 5000).finally(() => store.close());
});

for (const [whose, limits] of [
  ["the store's", { callTimeoutMs: 500 }],
  ["the pool's", { connectionTimeoutMillis: 500 }],
] as const) {
  databaseTest(`reports an exhausted shared pool after ${whose} timeout`, async (harness) => {
    await (await harness.open()).close();
    const { callTimeoutMs, connectionTimeoutMillis } = limits;
    const pool = new pg.Pool({ connectionString: harness.url, max: 2, connectionTimeoutMillis });
    onTestFinished(() => pool.end());
    const options = { connectionString: undefined, pool, session: false, sweepMs: 60_000, callTimeoutMs };
    await checkExhaustedPool(await harness.open(options), () => pool.connect(), 'max');
  });
}

databaseTest("reports that the store's own pool is exhausted", async ({ url }) => {
  const limits = { connectTimeoutMs: 500, callTimeoutMs: 500 };
  const { pool, end } = checkedConnection({ connectionString: url, ...limits }).pool(1, false);
  const client = await pool.connect();
  onTestFinished(() => {
    client.release();
    return end();
  });
  await expect(pool.connect()).rejects.toThrow(/1 of 1 connections in use.*connectionsMax/);
});

databaseTest('does not blame a pool that is full of attempts to connect', async (harness) => {
  const { proxy, url } = await TcpProxy.before(harness.url, 5432);
  const pool = new pg.Pool({ connectionString: url, max: 1 });
  onTestFinished(() => proxy.close().then(() => pool.end()));
  proxy.swallow();
  await expect(openPostgresStore({ pool, session: false, callTimeoutMs: 100 })).rejects.toThrow('cannot be reached');
});

it('does not blame the database for a pool that is something else', async () => {
  await expect(openPostgresStore({ pool: { query() {} } as never })).rejects.toThrow(/^pool .*pg\.Pool/);
});
