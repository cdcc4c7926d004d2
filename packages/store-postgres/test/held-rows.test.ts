import { exerciseHeldRows } from '@holdfast/store-trials/suites';
import { expect } from 'vitest';
import { rigTests } from './test-database.js';

const overRig = rigTests();

exerciseHeldRows(overRig);

overRig('retention passes over a job that somebody holds', async (rig) => {
  const store = await rig.open();
  await store.sweepNow();
  await store.enqueue(['held', 'free'].map((name) => ({ queue: 'mail', name, payload: '{}' })));
  await store.ack(await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' }));
  const { transaction } = await rig.begin();
  await transaction.run(`select * from ${rig.schema}.ended order by end_number limit 1 for update`, []);
  await (await rig.open({ retention: { completed: { count: 0 } } })).sweepNow();
  expect(await rig.query(`select name from ${rig.schema}.job`)).toEqual([{ name: 'held' }]);
});
