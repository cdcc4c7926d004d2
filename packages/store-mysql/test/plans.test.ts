import { exercisePlans } from '@holdfast/store-tests/suites';
import { expect } from 'vitest';
import { databaseTests, type MysqlHarness } from './harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const BY = { actor: 'olga' };
const ALL = { state: 'ready' } as const;

exercisePlans(databaseTests());

/** These tests sweep manually. */
const databaseTest = databaseTests({ sweepMs: 60_000 });

/** Sweeps twice, as if the settling period had passed each time. */
async function settle(harness: MysqlHarness, sweep: () => Promise<unknown>): Promise<void> {
  for (let check = 0; check < 2; check++) {
    await harness.query(`update ${harness.schema}.settled_changes set seen_at_s = 0`);
    await sweep();
  }
}

/** Reads the change rows, including uncommitted ones. */
async function kept(harness: MysqlHarness) {
  return harness.connected(async (runSql) => {
    await runSql('set session transaction isolation level read uncommitted');
    const [bound] = await runSql<{ below: number; still_open: string }>(
      `select * from ${harness.schema}.settled_changes`,
    );
    const changes = await runSql<{ id: number }>(`select id from ${harness.schema}.job_change order by id`);
    return { below: bound?.below ?? 0, stillOpen: bound?.still_open, changes: changes.map(({ id }) => id) };
  });
}

databaseTest('deletes finished changes, and keeps an open one out of the plan', async (harness) => {
  const store = await harness.open();
  const [open, undone] = [await harness.begin(), await harness.begin()];
  await store.enqueue([JOB], { transaction: open.transaction });
  await store.enqueue([JOB], { transaction: undone.transaction });
  for (let index = 0; index < 3; index++) await store.enqueue([JOB]);
  const before = await kept(harness);
  expect(before.changes).toHaveLength(5);

  await settle(harness, () => store.sweepNow());
  const [first, second] = before.changes;
  expect(await kept(harness)).toEqual({
    below: (before.changes.at(-1) ?? 0) + 1,
    stillOpen: `${first},${second}`,
    changes: [first, second],
  });
  const plan = await store.plan({ all: ALL });
  expect(plan.matched).toEqual({ value: 3, relation: 'exact' });
  await open.commit();
  await undone.rollback();
  expect((await store.plan({ all: ALL })).matched.value).toBe(4);

  await settle(harness, () => store.sweepNow());
  expect(await kept(harness)).toMatchObject({ stillOpen: '', changes: [] });
  expect(await store.cancel({ all: ALL, asOf: plan.asOf, limit: 100 }, BY)).toMatchObject({ matched: 3, done: 3 });
  expect((await store.plan({ all: ALL })).matched.value).toBe(1);
});

databaseTest('keeps consecutive open changes out of the plan', async (harness) => {
  const store = await harness.open();
  const { transaction, commit } = await harness.begin();
  for (let call = 0; call < 3; call++) await store.enqueue([JOB], { transaction });
  await store.enqueue([JOB]);
  const { asOf } = await store.plan({ all: ALL });
  await commit();
  expect(await store.cancel({ all: ALL, asOf, limit: 100 }, BY)).toMatchObject({ done: 1 });
});

databaseTest('acts on all jobs beside a transaction that has made thousands of calls', async (harness) => {
  const store = await harness.open();
  const { transaction, rollback } = await harness.begin();
  await transaction.run(`insert into ${harness.schema}.job_change () values ${Array(3000).fill('()')}`, []);
  await store.enqueue([JOB]);
  expect(await store.cancel({ all: ALL }, BY).finally(rollback)).toMatchObject({ done: 1 });
});

databaseTest('keeps the row of a recent change', async (harness) => {
  const store = await harness.open();
  await store.enqueue([JOB]);
  await harness.query(`update ${harness.schema}.settled_changes set seen_at_s = unix_timestamp() + 60`);
  await store.sweepNow();
  expect((await kept(harness)).changes).toHaveLength(1);
});

databaseTest('deletes any number of finished changes in one sweep', async (harness) => {
  const store = await harness.open();
  await store.enqueue([JOB]);
  for (let doubling = 0; doubling < 15; doubling++) {
    await harness.query(`insert into ${harness.schema}.job_change (id) select null from ${harness.schema}.job_change`);
  }
  await settle(harness, () => store.sweepNow());
  expect(await kept(harness)).toMatchObject({ stillOpen: '', changes: [] });
});
