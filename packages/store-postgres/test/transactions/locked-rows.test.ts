import { exerciseHeldRows } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect, onTestFinished, vi } from 'vitest';
import { databaseTests } from '../harness/test-database.js';

const overRig = databaseTests();

exerciseHeldRows(overRig);

overRig('retention skips a locked job', async (rig) => {
  const store = await rig.open();
  await store.sweepNow();
  await store.enqueue(['held', 'free'].map((name) => ({ queue: 'mail', name, payload: '{}' })));
  await store.ack(await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' }));
  const { transaction } = await rig.begin();
  await transaction.run(`select * from ${rig.schema}.ended order by end_number limit 1 for update`, []);
  await (await rig.open({ retention: { completed: { count: 0 } } })).sweepNow();
  expect(await rig.query(`select name from ${rig.schema}.job`)).toEqual([{ name: 'held' }]);
});

overRig('an extension does not mistake a slow sweep for an ack', async (rig) => {
  const store = await rig.open();
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const leases = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  await store.sweepNow();
  const { transaction, rollback } = await rig.begin();
  await transaction.run(`lock table ${rig.schema}.attempt in share mode`, []);
  await rig.query(`update ${rig.schema}.lease set deadline_ms = 0`);
  const sweep = store.sweepNow();
  const waits = `select 1 from pg_locks where relation = '${rig.schema}.attempt'::regclass and not granted`;
  await expect.poll(() => rig.query(waits), { timeout: 10_000 }).toHaveLength(1);
  const query = vi.spyOn(pg.Client.prototype, 'query');
  onTestFinished(() => query.mockRestore());
  const looks = () => query.mock.calls.filter(([sent]) => JSON.stringify(sent).includes('for key share')).length;
  const answered = vi.fn();
  const extension = store.extend(leases.map(({ id, token }) => ({ id, token, leaseMs: 100 }))).finally(answered);
  await vi.waitUntil(() => answered.mock.calls.length > 0 || looks() > 1, 10_000);
  await rollback();
  await sweep;
  expect(await extension).toEqual(['stale']);
});
