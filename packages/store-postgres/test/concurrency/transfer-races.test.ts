import { exerciseReplacing } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect } from 'vitest';
import type { PostgresStore } from '../../src/index.js';
import { databaseTests, type PostgresHarness } from '../harness/test-database.js';

const it = databaseTests({ sweepMs: 60_000 });
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const BY = { actor: 'olga' };

it('does not replace a job that was transferred just before the replacement', async (rig) => {
  const store = await rig.open();
  const keyed = { ...JOB, dedupe: { key: 'report', onConflict: 'replace' } } as const;
  const id = await enqueueOne(store, keyed);
  const { transaction, commit } = await rig.begin();
  let replaces = 0;
  // Transfers the job between the key lookup and the replacement.
  const late = {
    async run(text: string, values: readonly unknown[]) {
      if (text.includes('was_ready') && replaces++ === 0) await store.transfer({ ids: [id] }, 'other', BY);
      return transaction.run(text, values);
    },
  };
  const [answer] = await store.enqueue([{ ...keyed, payload: '{"new":true}' }], { transaction: late });
  await commit();
  expect(replaces).toBe(1);
  expect(answer).toMatchObject({ outcome: 'created', state: 'ready' });
  expect(await store.job(id)).toMatchObject({ queue: 'other', state: 'ready', payload: '{}' });
  const leases = await store.claim({ queues: ['mail', 'other'], limit: 10, leaseMs: 60_000, worker: 'one' });
  expect(new Set(leases.map((lease) => lease.id))).toEqual(new Set([id, answer?.id]));
});

exerciseReplacing(it, /was_ready/);

it('fully removes a job that is transferred concurrently', async (rig) => {
  const store = await rig.open();
  const id = await enqueueOne(store, JOB);
  const outcome = await duringTransfer(rig, 'other', () => store.remove({ ids: [id] }, BY));
  expect(outcome).toMatchObject({ matched: 1, done: 1, skipped: {} });
  expect(await store.job(id)).toBeUndefined();
  expect(await rig.query(`select number from ${rig.schema}.job`)).toEqual([]);
  expect(await rig.query(`select number from ${rig.schema}.ready`)).toEqual([]);
});

it('applies two concurrent transfers one after the other', async (rig) => {
  const store = await rig.open();
  const id = await enqueueOne(store, JOB);
  const outcome = await duringTransfer(rig, 'other', () => store.transfer({ ids: [id] }, 'third', BY));
  expect(outcome).toMatchObject({ matched: 1, done: 1, skipped: {} });
  expect(await store.job(id)).toMatchObject({ queue: 'third', state: 'ready' });
  const [lease] = await store.claim({ queues: ['third'], limit: 10, leaseMs: 60_000, worker: 'one' });
  expect(lease).toMatchObject({ id, queue: 'third', payload: '{}' });
});

it('removing a job also deletes a concurrently recorded action, for either kind of selection', async (rig) => {
  const store = await rig.open();
  for (const all of [false, true]) {
    const id = await enqueueOne(store, JOB);
    const selection = all ? { all: { state: 'ready', queue: 'mail' } as const } : { ids: [id] };
    const outcome = await duringReprioritise(rig, () => store.remove(selection, BY));
    expect(outcome).toMatchObject({ matched: 1, done: 1, skipped: {} });
    expect(await rig.query(`select number from ${rig.schema}.act`)).toEqual([]);
  }
});

it('replacing a job also deletes a concurrently recorded action', async (rig) => {
  const store = await rig.open();
  const keyed = { ...JOB, dedupe: { key: 'report', onConflict: 'replace' } } as const;
  const id = await enqueueOne(store, keyed);
  const answers = await duringReprioritise(rig, () => store.enqueue([{ ...keyed, payload: '{"new":true}' }]));
  expect(answers).toMatchObject([{ id, outcome: 'replaced' }]);
  expect((await store.job(id))?.acts ?? []).toEqual([]);
});

async function enqueueOne(store: PostgresStore, job: Parameters<PostgresStore['enqueue']>[0][number]): Promise<string> {
  const [answer] = await store.enqueue([job]);
  if (answer === undefined) throw new Error('Expected one result.');
  return answer.id;
}

/** Transfers the only job in a transaction that commits once the action blocks on it. */
function duringTransfer<Outcome>(rig: PostgresHarness, queue: string, act: () => Promise<Outcome>): Promise<Outcome> {
  const goes = ['ready', 'job'].map(
    (table) =>
      `update ${rig.schema}.${table} set queue_id = (select id from ${rig.schema}.queue where name = '${queue}')`,
  );
  return duringChange(rig, [`insert into ${rig.schema}.queue (name) values ('${queue}')`], goes, act);
}

/** Reprioritises the only job in a transaction that commits once the action blocks on it. */
function duringReprioritise<Outcome>(rig: PostgresHarness, act: () => Promise<Outcome>): Promise<Outcome> {
  const ranks = [
    `update ${rig.schema}.ready set priority = 1`,
    `insert into ${rig.schema}.act (number, act, at_ms, actor, priority)
      select number, 'reprioritise', 1, 'otto', 1 from ${rig.schema}.ready`,
  ];
  return duringChange(rig, [], ranks, act);
}

async function duringChange<Outcome>(
  rig: PostgresHarness,
  before: readonly string[],
  changes: readonly string[],
  act: () => Promise<Outcome>,
): Promise<Outcome> {
  const changer = new pg.Client({ connectionString: rig.url });
  await changer.connect();
  try {
    for (const text of [...before, 'begin', ...changes]) await changer.query(text);
    const acting = act();
    const waits = `select 1 from pg_stat_activity where wait_event_type = 'Lock' and query like '%${rig.schema}".%'`;
    await expect.poll(async () => (await rig.query(waits)).length).toBeGreaterThan(0);
    await changer.query('commit');
    return await acting;
  } finally {
    await changer.end();
  }
}
