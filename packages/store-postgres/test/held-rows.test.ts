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

overRig('notes that wait for the same lease keep the lines of each other', async (rig) => {
  const store = await rig.open();
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const [lease] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  const { id = '', token = '' } = lease ?? {};
  const { transaction, commit } = await rig.begin();
  await transaction.run(`select 1 from ${rig.schema}.lease for update`, []);
  const noted = Promise.all(['one', 'two'].map((text) => store.note([{ id, token, lines: [{ atMs: 1, text }] }])));
  const waits = `select 1 from pg_stat_activity where wait_event_type = 'Lock' and query like '%${rig.schema}".%'`;
  await expect.poll(() => rig.query(waits), { timeout: 20_000 }).toHaveLength(2);
  await commit();
  await noted;
  expect((await store.job(id))?.attemptLog[0]?.lines).toHaveLength(2);
});
