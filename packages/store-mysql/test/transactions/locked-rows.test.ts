import { exerciseLockedRows } from '@holdfast/store-tests/suites';
import { expect, vi } from 'vitest';
import { interceptedPool } from '../harness/intercepted-pool.js';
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

databaseTests({ pollMs: 60_000, pollMsMin: 60_000 })(
  'a commit wakes a claim that waits for a job which the transaction locked',
  async (harness) => {
    let checks = 0;
    const pool = interceptedPool(
      harness.url,
      (text) => /^select id from \S+job_change where id in/.test(text) && checks++,
    );
    const store = await harness.open({ pool });
    const job = {
      queue: 'mail',
      name: 'send',
      payload: '{}',
      dedupe: { key: 'k', onConflict: 'runOnceMore' },
    } as const;
    await store.enqueue([job]);
    const { transaction, commit } = await harness.begin();
    await store.enqueue([job], { transaction });
    const waiting = store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one', waitMs: 25_000 });
    await vi.waitUntil(() => checks > 1, 5000);
    await commit();
    expect(await waiting).toHaveLength(1);
  },
);

databaseTest('an extension does not mistake a slow sweep for an ack', async (harness) => {
  const seen = { checks: 0, isOverdue: false, isEnding: false, hasReturned: false };
  const pool = interceptedPool(harness.url, async (text) => {
    if (seen.isEnding && text.includes('read uncommitted')) seen.checks++;
    if (!/insert into \S+ledger/.test(text) || !seen.isOverdue) return;
    seen.isEnding = true;
    await vi.waitUntil(() => seen.hasReturned || seen.checks > 1, 10_000);
  });
  const store = await harness.open({ pool });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const leases = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  await store.sweepNow();
  seen.isOverdue = true;
  await harness.query(`update ${harness.schema}.lease set deadline_ms = 0`);
  const sweep = store.sweepNow();
  await vi.waitUntil(() => seen.isEnding, 10_000);
  const results = await store.extend(leases.map(({ id, token }) => ({ id, token, leaseMs: 100 })));
  seen.hasReturned = true;
  await sweep;
  expect(results).toEqual(['stale']);
});

databaseTest('an extension does not mistake a slow note for a rolled-back ack', async (harness) => {
  const seen = { checks: 0, isWritingNote: false, hasReturned: false };
  const pool = interceptedPool(harness.url, async (text) => {
    if (seen.isWritingNote && text.includes('read uncommitted')) seen.checks++;
    if (!/insert into \S+note/.test(text)) return;
    seen.isWritingNote = true;
    await vi.waitUntil(() => seen.hasReturned || seen.checks > 1, 10_000);
  });
  const store = await harness.open({ pool });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const leases = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  const noting = store.note(leases.map(({ id, token }) => ({ id, token, progress: '1' })));
  await vi.waitUntil(() => seen.isWritingNote, 10_000);
  const results = await store.extend(leases.map(({ id, token }) => ({ id, token, leaseMs: 5000 })));
  seen.hasReturned = true;
  await noting;
  expect(results).toEqual(['ok']);
  expect(await harness.query(`select number from ${harness.schema}.lease where lease_ms = 5000`)).toHaveLength(1);
});

databaseTest(
  'an ack rolled back to a savepoint blocks an extension for less than the lease duration',
  async (harness) => {
    const store = await harness.open();
    await store.sweepNow();
    await store.enqueue(['undone', 'other'].map((name) => ({ queue: 'mail', name, payload: '{}' })));
    const leases = await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' });
    const { transaction } = await harness.begin();
    // Write something first, because rolling back all of a transaction's work would release its locks.
    await store.enqueue([{ queue: 'mail', name: 'before', payload: '{}' }], { transaction });
    await transaction.run('savepoint nested', []);
    await store.ack(leases.slice(0, 1), { transaction });
    await transaction.run('rollback to savepoint nested', []);
    const extended = store.extend(leases.map(({ id, token }) => ({ id, token, leaseMs: 9000 })));
    await expect(extended).rejects.toThrow('locked for 3000 ms');
    expect(await harness.query(`select name from ${harness.schema}.lease where lease_ms = 9000`)).toEqual([
      { name: 'other' },
    ]);
  },
);
