import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import mysql from 'mysql2/promise';
import { expect } from 'vitest';
import { openMysqlStore } from '../../src/index.js';
import { databaseTests, type MysqlHarness } from '../harness/test-database.js';

const BACKLOG = 2000;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' };
/** Includes the lookups that find nothing, and the rows of temporary tables. */
const READS_MAX = 200;

const databaseTest = databaseTests();

/** Opens a store on a single connection, whose counters therefore show all of its reads. */
async function withCountedStore(
  { url, schema }: MysqlHarness,
  test: (store: Awaited<ReturnType<typeof openMysqlStore>>, reads: () => Promise<number>) => Promise<void>,
): Promise<void> {
  const pool = mysql.createPool({ uri: url, connectionLimit: 1, charset: 'utf8mb4' });
  const store = await openMysqlStore({ pool, schema, session: false, acceptDataLoss: true });
  const reads = async () => {
    const names = "'Handler_read_key', 'Handler_read_next', 'Handler_read_prev', 'Handler_icp_attempts'";
    const [rows] = await pool.query(`show session status where Variable_name in (${names})`);
    return (rows as { Value: string }[]).reduce((sum, { Value }) => sum + Number(Value), 0);
  };
  try {
    await store.sweepNow();
    await test(store, reads);
  } finally {
    await store.close();
    await pool.end();
  }
}

for (const declared of [{ concurrency: 1 }, { ordered: true }]) {
  databaseTest(`a claim reads few rows behind a group that is blocked by ${JSON.stringify(declared)}`, (harness) =>
    withCountedStore(harness, async (store, reads) => {
      const value = JSON.stringify({ declared });
      await store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key: 'groups/mail', value }] });
      await store.enqueue(Array.from({ length: BACKLOG }, () => ({ ...JOB, group: 'A' })));
      await store.claim(CLAIM);
      await store.enqueue([
        { ...JOB, group: 'A' },
        { ...JOB, name: 'other', group: 'B' },
        { ...JOB, name: 'other' },
      ]);
      await store.enqueue(Array.from({ length: BACKLOG }, () => JOB));
      await store.enqueue(Array.from({ length: 300 }, (_, index) => ({ ...JOB, group: String(index) })));
      await store.sweepNow();
      for (const group of ['B', undefined]) {
        const before = await reads();
        expect((await store.claim({ ...CLAIM, names: ['other'] })).map((job) => job.group)).toEqual([group]);
        expect((await reads()) - before).toBeLessThan(READS_MAX);
      }
    }),
  );
}

databaseTest('the check for limits reads few rows of a plain queue', (harness) =>
  withCountedStore(harness, async (store, reads) => {
    await store.enqueue(Array.from({ length: BACKLOG }, () => JOB));
    const before = await reads();
    expect(await store.claim({ ...CLAIM, names: ['send'] })).toHaveLength(1);
    expect((await reads()) - before).toBeLessThan(READS_MAX);
  }),
);

/** The servers choose plans by the average size of a group or name, which a single large one hardly changes. */
const STATISTICS = {
  'old statistics': async () => {},
  'fresh statistics': (harness: MysqlHarness) => harness.control('analyze table hf.ready, hf.lane, hf.job'),
};

for (const [layout, fields] of Object.entries({
  'without groups': () => ({}),
  'in one group': () => ({ group: 'A' }),
  'in many groups': (index: number) => ({ group: `${index}` }),
})) {
  for (const [statistics, prepare] of Object.entries(STATISTICS)) {
    databaseTest(`claims and pages by name read few rows of a backlog ${layout}, with ${statistics}`, (harness) =>
      withCountedStore(harness, async (store, reads) => {
        const names = [...Array(BACKLOG).fill('other'), 'rare', ...Array(BACKLOG).fill('send')];
        await store.enqueue(names.map((name, index) => ({ ...JOB, name, ...fields(Math.min(index, BACKLOG)) })));
        await store.sweepNow();
        await prepare(harness);
        for (const call of [
          async () => (await store.browse({ name: 'rare' }, { limit: 10 })).rows,
          async () => (await store.browse({ name: 'rare', queue: 'mail', state: 'ready' }, { limit: 10 })).rows,
          () => store.claim({ ...CLAIM, names: ['send'] }),
          () => store.claim({ ...CLAIM, names: ['send', 'rare'] }),
          () => store.claim({ ...CLAIM, exceptNames: ['other'] }),
        ]) {
          const before = await reads();
          expect(await call()).toHaveLength(1);
          expect.soft((await reads()) - before, String(call)).toBeLessThan(3 * READS_MAX);
        }
      }),
    );
  }
}

databaseTest('a claim that excludes a name skips its backlog, although most names have one job', (harness) =>
  withCountedStore(harness, async (store, reads) => {
    await store.enqueue(Array.from({ length: BACKLOG }, () => ({ ...JOB, name: 'other' })));
    await store.enqueue([JOB]);
    await store.enqueue(Array.from({ length: BACKLOG }, (_, index) => ({ ...JOB, queue: 'sms', name: `to ${index}` })));
    await STATISTICS['fresh statistics'](harness);
    const before = await reads();
    expect(await store.claim({ ...CLAIM, exceptNames: ['other'] })).toMatchObject([{ name: 'send' }]);
    expect((await reads()) - before).toBeLessThan(3 * READS_MAX);
  }),
);
