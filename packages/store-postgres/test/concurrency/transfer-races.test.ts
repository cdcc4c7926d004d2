import { exerciseReplacing } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect } from 'vitest';
import type { PostgresStore } from '../../src/index.js';
import { databaseTests, type PostgresHarness } from '../harness/test-database.js';

const it = databaseTests({ sweepMs: 60_000 });
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const BY = { actor: 'olga' };

it('does not replace a job that was transferred just before the replacement', async (harness) => {
  const store = await harness.open();
  const keyed = { ...JOB, dedupe: { key: 'report', onConflict: 'replace' } } as const;
  const id = await enqueueOne(store, keyed);
  const { transaction, commit } = await harness.begin();
  let replaces = 0;
  // Transfers the job between the key lookup and the replacement.
  const late = {
    async run(text: string, values: readonly unknown[]) {
      if (text.includes('was_ready') && replaces++ === 0) await store.transfer({ ids: [id] }, 'other', BY);
      return transaction.run(text, values);
    },
  };
  const [result] = await store.enqueue([{ ...keyed, payload: '{"new":true}' }], { transaction: late });
  await commit();
  expect(replaces).toBe(1);
  expect(result).toMatchObject({ outcome: 'created', state: 'ready' });
  expect(await store.job(id)).toMatchObject({ queue: 'other', state: 'ready', payload: '{}' });
  const leases = await store.claim({ queues: ['mail', 'other'], limit: 10, leaseMs: 60_000, worker: 'one' });
  expect(new Set(leases.map((lease) => lease.id))).toEqual(new Set([id, result?.id]));
});

exerciseReplacing(it, /was_ready/);

it('fully removes a job that is transferred concurrently', async (harness) => {
  const store = await harness.open();
  const id = await enqueueOne(store, JOB);
  const outcome = await duringTransfer(harness, 'other', () => store.remove({ ids: [id] }, BY));
  expect(outcome).toMatchObject({ matched: 1, done: 1, skipped: {} });
  expect(await store.job(id)).toBeUndefined();
  expect(await harness.query(`select number from ${harness.schema}.job`)).toEqual([]);
  expect(await harness.query(`select number from ${harness.schema}.ready`)).toEqual([]);
});

it('applies two concurrent transfers one after the other', async (harness) => {
  const store = await harness.open();
  const id = await enqueueOne(store, JOB);
  const outcome = await duringTransfer(harness, 'other', () => store.transfer({ ids: [id] }, 'third', BY));
  expect(outcome).toMatchObject({ matched: 1, done: 1, skipped: {} });
  expect(await store.job(id)).toMatchObject({ queue: 'third', state: 'ready' });
  const [lease] = await store.claim({ queues: ['third'], limit: 10, leaseMs: 60_000, worker: 'one' });
  expect(lease).toMatchObject({ id, queue: 'third', payload: '{}' });
});

it('removing a job also deletes a concurrently recorded action, for either kind of selection', async (harness) => {
  const store = await harness.open();
  for (const all of [false, true]) {
    const id = await enqueueOne(store, JOB);
    const selection = all ? { all: { state: 'ready', queue: 'mail' } as const } : { ids: [id] };
    const outcome = await duringReprioritise(harness, () => store.remove(selection, BY));
    expect(outcome).toMatchObject({ matched: 1, done: 1, skipped: {} });
    expect(await harness.query(`select number from ${harness.schema}.act`)).toEqual([]);
  }
});

it('replacing a job also deletes a concurrently recorded action', async (harness) => {
  const store = await harness.open();
  const keyed = { ...JOB, dedupe: { key: 'report', onConflict: 'replace' } } as const;
  const id = await enqueueOne(store, keyed);
  const results = await duringReprioritise(harness, () => store.enqueue([{ ...keyed, payload: '{"new":true}' }]));
  expect(results).toMatchObject([{ id, outcome: 'replaced' }]);
  expect((await store.job(id))?.acts ?? []).toEqual([]);
});

async function enqueueOne(store: PostgresStore, job: Parameters<PostgresStore['enqueue']>[0][number]): Promise<string> {
  const [result] = await store.enqueue([job]);
  if (result === undefined) throw new Error('Expected one result.');
  return result.id;
}

/** Transfers the only job in a transaction that commits once the action blocks on it. */
function duringTransfer<Outcome>(
  harness: PostgresHarness,
  queue: string,
  action: () => Promise<Outcome>,
): Promise<Outcome> {
  const updates = ['ready', 'job'].map(
    (table) =>
      `update ${harness.schema}.${table} set queue_id = (select id from ${harness.schema}.queue where name = '${queue}')`,
  );
  return duringChange(harness, [`insert into ${harness.schema}.queue (name) values ('${queue}')`], updates, action);
}

/** Reprioritises the only job in a transaction that commits once the action blocks on it. */
function duringReprioritise<Outcome>(harness: PostgresHarness, action: () => Promise<Outcome>): Promise<Outcome> {
  const updates = [
    `update ${harness.schema}.ready set priority = 1`,
    `insert into ${harness.schema}.act (number, act, at_ms, actor, priority)
      select number, 'reprioritise', 1, 'otto', 1 from ${harness.schema}.ready`,
  ];
  return duringChange(harness, [], updates, action);
}

async function duringChange<Outcome>(
  harness: PostgresHarness,
  before: readonly string[],
  changes: readonly string[],
  action: () => Promise<Outcome>,
): Promise<Outcome> {
  const changer = new pg.Client({ connectionString: harness.url });
  await changer.connect();
  try {
    for (const text of [...before, 'begin', ...changes]) await changer.query(text);
    const pending = action();
    const waits = `select 1 from pg_stat_activity where wait_event_type = 'Lock' and query like '%${harness.schema}".%'`;
    await expect.poll(async () => (await harness.query(waits)).length).toBeGreaterThan(0);
    await changer.query('commit');
    return await pending;
  } finally {
    await changer.end();
  }
}
