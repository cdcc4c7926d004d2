import type { CommitJob, JobStore } from '@holdfast/contract';
import { NOTICES_NAMESPACE, parseNotice } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import type { MysqlTransaction } from '../src/index.js';
import { interceptedPool } from './harness/intercepted-pool.js';
import { databaseTests } from './harness/test-database.js';

const namespace = 'flows';
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };
const BY = { actor: 'olga' };

const it = databaseTests({ sweepMs: 60_000 });

function create(key: string, ...jobs: CommitJob[]) {
  return { writes: [{ namespace, key, value: key, ifVersion: null, jobs }] };
}

async function noticesOf(store: JobStore) {
  const { entries } = await store.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 100 });
  return entries.map(({ value }) => parseNotice(value));
}

it('a job without a tag costs a fixed number of statements, and none for notices', async (harness) => {
  const statements: string[] = [];
  const pool = interceptedPool(harness.url, (text) => statements.push(text));
  const store = await harness.open({ pool });
  await store.sweepNow();
  const ids = (await store.enqueue([JOB, JOB, JOB])).map(({ id }) => id);
  const start = statements.length;
  const claimed = await store.claim({ ...CLAIM, limit: 1 });
  // On an application's pool, two statements of each transaction set and restore the idle timeout.
  expect(statements.length - start).toBe(12);
  await store.ack(claimed);
  expect(statements.length - start).toBe(23);
  await store.cancel({ ids: ids.slice(1, 2) }, BY);
  await store.remove({ ids }, BY);
  expect(statements.slice(start).filter((text) => /insert into \S+entry/.test(text))).toEqual([]);
});

it('under REPEATABLE READ, a conflict with an entry that the snapshot lacks leaves it unlocked', async (harness) => {
  const store = await harness.open();
  const { transaction, commit } = await harness.begin();
  expect(await transaction.run(`select 1 from ${harness.schema}.entry`, [])).toEqual([]);
  await store.commit(create('taken'));
  expect(await store.commit(create('taken', JOB), { transaction })).toEqual({ outcome: 'conflict' });
  expect(await harness.query(`select 1 from ${harness.schema}.entry for update skip locked`)).toHaveLength(1);
  await commit();
  expect(await store.claim(CLAIM)).toEqual([]);
});

it('commits and notices work with a library that reports no insert ids', async (harness) => {
  const store = await harness.open();
  const withoutIds = ({ run }: MysqlTransaction): MysqlTransaction => ({
    run: (text, values) => run(text, values).then((result) => (Array.isArray(result) ? result : [])),
  });
  const creating = await harness.begin();
  const change = create('flow', { ...JOB, noticeTag: 'first' }, JOB, { ...JOB, noticeTag: 'third' });
  await store.commit(change, { transaction: withoutIds(creating.transaction) });
  await creating.commit();
  const jobs = await store.claim(CLAIM);
  const { entries } = await store.entries({ namespace, keys: ['flow'] });
  expect(entries).toMatchObject([{ jobIds: jobs.map(({ id }) => id) }]);
  const acking = await harness.begin();
  await store.ack(jobs, { transaction: withoutIds(acking.transaction) });
  await acking.commit();
  expect(await noticesOf(store)).toMatchObject([{ tag: 'first' }, { tag: 'third' }]);
});

it('a decision on a job that has run does not wait for its ack in an open transaction', async (harness) => {
  const store = await harness.open();
  await store.commit(create('flow', JOB));
  const jobs = await store.claim(CLAIM);
  const { transaction, commit } = await harness.begin();
  await store.ack(jobs, { transaction });
  const decide = jobs.map(({ id }) => ({ id, to: 'resume' }) as const);
  expect(await store.commit({ ...create('late'), decide })).toMatchObject({ outcome: 'committed' });
  await commit();
});
