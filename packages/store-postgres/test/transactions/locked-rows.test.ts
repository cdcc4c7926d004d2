import { exerciseLockedRows } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect, onTestFinished, vi } from 'vitest';
import { databaseTests } from '../harness/test-database.js';

const databaseTest = databaseTests();

exerciseLockedRows(databaseTest);

databaseTest('retention skips a locked job', async (harness) => {
  const store = await harness.open();
  await store.sweepNow();
  await store.enqueue(['held', 'free'].map((name) => ({ queue: 'mail', name, payload: '{}' })));
  await store.ack(await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' }));
  const { transaction } = await harness.begin();
  await transaction.run(`select * from ${harness.schema}.ended order by end_number limit 1 for update`, []);
  await (await harness.open({ retention: { completed: { count: 0 } } })).sweepNow();
  expect(await harness.query(`select name from ${harness.schema}.job`)).toEqual([{ name: 'held' }]);
});

databaseTest('an extension does not mistake a slow sweep for an ack', async (harness) => {
  const store = await harness.open();
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const leases = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  await store.sweepNow();
  const { transaction, rollback } = await harness.begin();
  await transaction.run(`lock table ${harness.schema}.attempt in share mode`, []);
  await harness.query(`update ${harness.schema}.lease set deadline_ms = 0`);
  const sweep = store.sweepNow();
  const waits = `select 1 from pg_locks where relation = '${harness.schema}.attempt'::regclass and not granted`;
  await expect.poll(() => harness.query(waits), { timeout: 10_000 }).toHaveLength(1);
  const query = vi.spyOn(pg.Client.prototype, 'query');
  onTestFinished(() => query.mockRestore());
  const checks = () => query.mock.calls.filter(([sent]) => JSON.stringify(sent).includes('for key share')).length;
  const settled = vi.fn();
  const extension = store.extend(leases.map(({ id, token }) => ({ id, token, leaseMs: 100 }))).finally(settled);
  await vi.waitUntil(() => settled.mock.calls.length > 0 || checks() > 1, 10_000);
  await rollback();
  await sweep;
  expect(await extension).toEqual(['stale']);
});
