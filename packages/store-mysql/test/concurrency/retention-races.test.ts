import { expect } from 'vitest';
import { interceptedPool } from '../harness/intercepted-pool.js';
import { databaseTests } from '../harness/test-database.js';

const it = databaseTests({ session: false, retention: { completed: { count: 2 } } });

it('concurrent sweeps retain as many jobs as a single one', async (harness) => {
  let overtaken = 0;
  const pool = interceptedPool(harness.url, async (text) => {
    if (/select number from \S+ended /.test(text) && overtaken++ === 0) await (await harness.open()).sweepNow();
  });
  const store = await harness.open({ pool });
  await store.sweepNow();
  await store.enqueue(['a', 'b', 'c', 'd'].map((name) => ({ queue: 'mail', name, payload: '{}' })));
  await store.ack(await store.claim({ queues: ['mail'], limit: 4, leaseMs: 60_000, worker: 'one' }));
  await store.sweepNow();
  expect(overtaken).toBe(1);
  expect((await store.browse({}, { limit: 4 })).rows.map(({ name }) => name)).toEqual(['d', 'c']);
});

it('removing a job keeps the dedupe window that a later job has just taken over', async (harness) => {
  const dedupe = { key: 'report', forMs: 60_000, onConflict: 'runOnceMore' } as const;
  const job = { queue: 'mail', name: 'send', payload: '{}', dedupe };
  const other = await harness.open();
  const started = async () => {
    await other.enqueue([job]);
    return other.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  };
  const [first, later] = [await started(), await started()];
  await other.ack(first);
  const pool = interceptedPool(harness.url, (text) => /key_window .*for update/s.test(text) && other.ack(later));
  await (await harness.open({ pool })).remove({ ids: first.map(({ id }) => id) }, { actor: 'olga' });
  expect(await other.enqueue([job])).toEqual([{ id: later[0]?.id, state: 'completed', outcome: 'duplicate' }]);
});
