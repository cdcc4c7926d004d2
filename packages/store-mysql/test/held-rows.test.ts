import { exerciseHeldRows } from '@holdfast/store-trials/suites';
import { expect, vi } from 'vitest';
import { overheardPool } from './overheard-pool.js';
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

rigTests({ pollMs: 60_000, pollMsMin: 60_000 })('a commit wakes who waits for a job that it has held', async (rig) => {
  let looks = 0;
  const pool = overheardPool(rig.url, (text) => /^select 1 from \S+job/.test(text) && looks++);
  const store = await rig.open({ pool });
  const job = { queue: 'mail', name: 'send', payload: '{}', dedupe: { key: 'k', onConflict: 'runOnceMore' } } as const;
  await store.enqueue([job]);
  const { transaction, commit } = await rig.begin();
  await store.enqueue([job], { transaction });
  const waiting = store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one', waitMs: 25_000 });
  await vi.waitUntil(() => looks > 1, 5000);
  await commit();
  expect(await waiting).toHaveLength(1);
});
