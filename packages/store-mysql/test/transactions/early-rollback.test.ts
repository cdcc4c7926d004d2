import { expect } from 'vitest';
import type { MysqlTransaction } from '../../src/index.js';
import { databaseTests } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const TAGGED = { ...JOB, queue: 'tagged', noticeTag: 'tag' };
const CLAIM = { queues: ['mail'], limit: 3, leaseMs: 60_000, worker: 'one' };
const TABLES = 'job ready scheduled lease ended attempt key_holder key_window request ledger entry entry_ledger'.split(
  ' ',
);
const WRITES = /^\s*(insert|update|delete)(?! into \S+job_change)/;

const it = databaseTests();
const keyed = (key: string) => ({ ...JOB, dedupe: { key, forMs: 60_000, onConflict: 'replace' } }) as const;

for (const [where, ending, hidesInsertIds] of [
  ['in autocommit mode', 'rollback', false],
  ['in the next transaction', 'rollback and chain', false],
  ['if the library reports no insert ids', 'rollback', true],
] as const) {
  it(`after a rollback at any point of a call, the remaining statements change nothing ${where}`, async (harness) => {
    const store = await harness.open();
    await store.sweepNow();
    await store.enqueue(['leased', 'waiting', 'done'].map(keyed));
    const jobs = await store.claim(CLAIM);
    await store.release(jobs.slice(1, 2));
    await store.ack(jobs.slice(2));
    await harness.query(`update ${harness.schema}.key_window set until_ms = 0`);
    await store.commit({ writes: [{ namespace: 'flows', key: 'old', value: '', jobs: [TAGGED] }] });
    const tagged = await store.claim({ ...CLAIM, queues: [TAGGED.queue] });
    const { run } = (await harness.begin()).transaction;
    const contents = () => Promise.all(TABLES.map((table) => run(`select * from ${harness.schema}.${table}`, [])));
    const before = await contents();
    const entries = ['first', 'second'].map((key) => ({
      namespace: 'flows',
      key,
      value: '',
      ifVersion: null,
      jobs: [JOB],
    }));
    const more = [keyed('waiting'), keyed('done'), { ...JOB, delayMs: 60_000 }];
    const calls = [
      (transaction: MysqlTransaction) => store.enqueue(more, { transaction, requestId: 'order' }),
      (transaction: MysqlTransaction) => store.ack([jobs[0]!, ...tagged], { transaction }),
      (transaction: MysqlTransaction) => store.commit({ writes: entries }, { transaction }),
    ];
    for (const call of calls) {
      for (let cut = 0; ; cut++) {
        let writes = 0;
        await run('begin', []);
        const result = await call({
          async run(text, values) {
            if (WRITES.test(text) && writes++ === cut) await run(ending, []);
            const response = await run(text, values);
            return hidesInsertIds && !Array.isArray(response) ? [] : response;
          },
        }).catch((error: unknown) => error);
        await run(writes > cut ? 'commit' : 'rollback', []);
        expect(await contents()).toEqual(before);
        if (writes <= cut) break;
        expect(result).toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
      }
    }
  });
}

it('the server reserves consecutive numbers for a guarded insert', async (harness) => {
  const store = await harness.open();
  const { transaction, commit } = await harness.begin();
  // A server that did not know the count would reserve 1, 2 and 4 numbers, and leave two unused.
  await store.enqueue([JOB, JOB, JOB, JOB, JOB], { transaction });
  await commit();
  await store.enqueue([JOB]);
  const span = `select (max(number) - min(number)) div @@auto_increment_increment as steps from ${harness.schema}.job`;
  expect(await harness.query(span)).toEqual([{ steps: 5 }]);
});

it('a commit in the middle of an enqueue does not block its dedupe key forever', async (harness) => {
  const store = await harness.open();
  const { run } = (await harness.begin()).transaction;
  const transaction: MysqlTransaction = {
    async run(text, values) {
      if (/^insert into \S+key_holder/.test(text)) {
        await run('commit', []);
        expect(await store.ack(await store.claim(CLAIM))).toEqual(['ok']);
      }
      return run(text, values);
    },
  };
  const job = { ...JOB, dedupe: { key: 'report' } };
  await store.enqueue([job], { transaction });
  expect(await store.enqueue([job])).toMatchObject([{ outcome: 'created' }]);
});
