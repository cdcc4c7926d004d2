import { expect, vi } from 'vitest';
import { databaseTests, type MysqlHarness } from '../harness/test-database.js';

const databaseTest = databaseTests();

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const keyed = (key: string) => ({ ...JOB, dedupe: { key } });
const keyedJobs = (prefix: string, length: number) => Array.from({ length }, (_, index) => keyed(`${prefix} ${index}`));

async function beginAt(harness: MysqlHarness, level: string) {
  const begun = await harness.begin();
  for (const text of ['commit', `set transaction isolation level ${level}`, 'begin'])
    await begun.transaction.run(text, []);
  return begun;
}

function untilLocksAreAwaited(harness: MysqlHarness, count: number) {
  const text = 'select 1 from information_schema.processlist where info like ? and id <> connection_id()';
  const lock = `%insert into \`${harness.schema}\`.key_lock%`;
  return vi.waitUntil(async () => (await harness.query(text, [lock])).length >= count);
}

for (const level of ['read committed', 'repeatable read']) {
  databaseTest(`an import at ${level} blocks only the calls with its own keys`, async (harness) => {
    const store = await harness.open();
    const [importing, other] = [await beginAt(harness, level), await beginAt(harness, level)];
    const imported = await store.enqueue(keyedJobs('row', 1200), { transaction: importing.transaction });
    // Two of these take all connections that may wait for a lock.
    const duplicates = Promise.all(keyedJobs('row', 3).map((job) => store.enqueue([job])));
    await untilLocksAreAwaited(harness, 2);

    await store.enqueue(keyedJobs('other', 100), { transaction: other.transaction });
    await store.enqueue(keyedJobs('bulk', 300));
    const unrelated = await Promise.all([
      ...keyedJobs('order', 50).flatMap((job) => [store.enqueue([job]), store.enqueue([job])]),
      ...keyedJobs('request', 50).map(({ dedupe }) => store.enqueue([JOB], { requestId: dedupe.key })),
    ]);
    expect(new Set(unrelated.flat().map(({ id }) => id)).size).toBe(100);

    await Promise.all([importing.commit(), other.commit()]);
    expect((await duplicates).flat()).toEqual(imported.slice(0, 3).map((job) => ({ ...job, outcome: 'duplicate' })));
  });

  databaseTest(
    `a transaction at ${level} that has waited for a rolled-back key blocks no other keys`,
    async (harness) => {
      const store = await harness.open();
      await store.enqueue([JOB]);
      const [undone, waiting] = [await beginAt(harness, level), await beginAt(harness, level)];
      await store.enqueue([keyed('once')], { transaction: undone.transaction });
      const enqueued = store.enqueue([keyed('once')], { transaction: waiting.transaction });
      await untilLocksAreAwaited(harness, 1);
      await undone.rollback();
      expect(await enqueued).toMatchObject([{ outcome: 'created' }]);
      const { transaction } = await beginAt(harness, level);
      expect(await store.enqueue(keyedJobs('other', 5), { transaction })).toHaveLength(5);
    },
  );

  // Release 0.5.0 locks only slots, as the store's own groups do.
  databaseTest(`a transaction at ${level} and the exclusive lock of a slot exclude each other`, async (harness) => {
    const store = await harness.open();
    const freeSlots = `select slot from ${harness.schema}.name_lock where slot < 4096 for update skip locked`;
    const [earlier, current] = [await beginAt(harness, 'read committed'), await beginAt(harness, level)];
    await store.enqueue([JOB], { transaction: current.transaction, requestId: 'first' });
    const free = await earlier.transaction.run(freeSlots, []);
    expect(free).toHaveLength(4095);
    expect(free, 'the slot that 0.5.0 uses for this id').not.toContainEqual({ slot: 1839 });

    const enqueued = store.enqueue([keyed('second')], { transaction: current.transaction });
    await untilLocksAreAwaited(harness, 1);
    await earlier.commit();
    expect(await enqueued).toMatchObject([{ outcome: 'created' }]);
  });
}

databaseTest('cleanup deletes the lock rows of ended transactions, and keeps those of open ones', async (harness) => {
  const store = await harness.open();
  await store.sweepNow();
  const [ended, open] = [await harness.begin(), await harness.begin()];
  await store.enqueue(keyedJobs('row', 3), { transaction: ended.transaction, requestId: 'import' });
  await ended.commit();
  await store.enqueue([keyed('row 0'), keyed('new')], { transaction: open.transaction });
  const cleanUp = async () => {
    // Cleanup runs in a store's first sweep.
    await (await harness.open()).sweepNow();
    return (await harness.control<{ count: number }>('select count(*) - 4096 as count from hf.key_lock'))[0]?.count;
  };
  expect(await cleanUp()).toBe(1);
  await open.commit();
  expect(await cleanUp()).toBe(0);
});
