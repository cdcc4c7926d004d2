import pg from 'pg';
import { expect } from 'vitest';
import { type PostgresTransaction, pgTransaction } from '../../src/index.js';
import { databaseTests, type PostgresHarness } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 3, leaseMs: 60_000, worker: 'one' };
const TABLES = 'job ready scheduled lease ended attempt key_holder key_window request ledger entry entry_ledger'.split(
  ' ',
);
const WRITES = ['a', 'b'].map((key) => ({ namespace: 'flows', key, value: '', ifVersion: null, jobs: [JOB] }));
const REJECTED = { code: 'STORE_FAILED', outcome: 'rejected' };

const keyed = (key: string) => ({ ...JOB, dedupe: { key, forMs: 60_000, onConflict: 'replace' } }) as const;

function it(name: string, test: (harness: PostgresHarness, client: pg.Client) => Promise<void>): void {
  databaseTests()(name, async (harness) => {
    const client = new pg.Client({ connectionString: harness.url });
    await client.connect();
    await test(harness, client).finally(() => client.end());
  });
}

function endedBefore(client: pg.Client, ending: string, isLate: (text: string) => boolean): PostgresTransaction {
  return {
    async run(text, values) {
      if (isLate(text)) await client.query(ending);
      return (await client.query(text, [...values])).rows;
    },
  };
}

for (const [where, ending, firstCut] of [
  ['in autocommit mode', 'rollback', 0],
  ['in the next transaction', 'rollback and chain', 1],
  ['in the outer transaction', 'rollback to nested', 1],
] as const) {
  it(`after a rollback at any point of a call, the remaining statements change nothing ${where}`, async (harness, client) => {
    const store = await harness.open();
    await store.sweepNow();
    await store.enqueue(['leased', 'waiting', 'done'].map(keyed));
    const jobs = await store.claim(CLAIM);
    await store.release(jobs.slice(1, 2));
    await store.ack(jobs.slice(2));
    await client.query(`update ${harness.schema}.key_window set until_ms = 0`);
    const all = TABLES.map((table) => `select t::text from ${harness.schema}.${table} t`).join(' union all ');
    const before = (await client.query(all)).rows;
    const more = [keyed('waiting'), keyed('done'), { ...JOB, delayMs: 60_000 }];
    const calls = [
      (transaction: PostgresTransaction) => store.enqueue(more, { transaction, requestId: 'order' }),
      ...[JOB, ...more.slice(1)].flatMap((job) => [
        (transaction: PostgresTransaction) => store.enqueue([job], { transaction }),
        (transaction: PostgresTransaction) => store.enqueue([job], { transaction, requestId: 'order' }),
      ]),
      (transaction: PostgresTransaction) => store.ack(jobs.slice(0, 1), { transaction }),
      (transaction: PostgresTransaction) => store.commit({ writes: WRITES }, { transaction }),
    ];
    for (const call of calls) {
      for (let cut: number = firstCut; ; cut++) {
        let sent = 0;
        await client.query('begin; savepoint nested');
        const result = await call(endedBefore(client, ending, () => sent++ === cut)).catch((error: unknown) => error);
        if (sent <= cut) break;
        // Committing an aborted transaction would return ROLLBACK.
        expect((await client.query('commit')).command).toBe('COMMIT');
        expect((await client.query(all)).rows).toEqual(before);
        expect(result).toMatchObject(REJECTED);
      }
      await client.query('rollback');
    }
  });
}

it('a call that was rolled back takes no lock in the next transaction', async (harness, client) => {
  const store = await harness.open();
  await store.enqueue([JOB]);
  await client.query('begin');
  for (const job of [JOB, { ...JOB, delayMs: 60_000 }, keyed('a')]) {
    let sent = 0;
    const transaction = endedBefore(client, 'rollback and chain', () => sent++ === 1);
    await expect(store.enqueue([job], { transaction, requestId: 'order' })).rejects.toMatchObject(REJECTED);
    const { rows } = await client.query(
      "select 1 from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()",
    );
    expect(rows).toEqual([]);
  }
});

it('calls still pending after a failed Promise.all store nothing in the next transaction', async (harness, client) => {
  const store = await harness.open();
  await client.query('begin');
  const calls = [JOB, keyed('a'), keyed('b')].map((job) =>
    store.enqueue([job], { transaction: pgTransaction(client) }),
  );
  await Promise.all([...calls, Promise.reject(new Error('no stock'))]).catch(() => client.query('rollback; begin'));
  await Promise.allSettled(calls);
  await client.query('commit');
  expect((await store.browse({}, { limit: 10 })).rows).toEqual([]);
});

it('a rollback to a savepoint discards only the calls of that nested transaction', async (harness, client) => {
  const store = await harness.open();
  const enqueue = (name: string) => store.enqueue([{ ...JOB, name }], { transaction: pgTransaction(client) });
  await client.query('begin; savepoint nested');
  await enqueue('before');
  await client.query('release nested; savepoint nested');
  const undone = Promise.allSettled(['one', 'two', 'three'].map(enqueue));
  await client.query('rollback to nested');
  await Promise.all([undone, enqueue('after')]);
  await client.query('commit');
  expect((await store.claim(CLAIM)).map(({ name }) => name)).toEqual(['before', 'after']);
});

it('a call interrupted by a commit can be retried with its request id', async (harness, client) => {
  const store = await harness.open();
  const [jobs, requestId] = [[keyed('waiting'), JOB], 'order'];
  const cutBefore = async (late: RegExp) => {
    await client.query('begin');
    return store.enqueue(jobs, { requestId, transaction: endedBefore(client, 'commit', (text) => late.test(text)) });
  };
  await store.enqueue([keyed('waiting')]);
  await expect(cutBefore(/insert into \S+key_holder/)).rejects.toMatchObject({ outcome: 'unknown' });
  expect(await cutBefore(/insert into \S+request/)).toEqual(await store.enqueue(jobs, { requestId }));
  expect(await store.claim(CLAIM)).toHaveLength(2);
});

// Both calls have a dedupe key that is in use, so they store their job and their request id in separate statements.
for (const [what, job, others] of [
  ['new job', { ...JOB, payload: '"new"' }, [{ ...JOB, dedupe: { key: 'waiting' } }]],
  ['replacement', { ...keyed('waiting'), payload: '"new"' }, []],
] as const) {
  for (const [how, ending, outcome] of [
    ['just before the commit', 'rollback to nested; commit', 'unknown'],
    ['by a concurrent nested transaction', 'rollback to beside', 'rejected'],
  ] as const) {
    it(`does not record the request id of a ${what} that is rolled back ${how}`, async (harness, client) => {
      const [store, requestId] = [await harness.open(), 'order'];
      await store.enqueue([keyed('waiting')]);
      await client.query(`update ${harness.schema}.job set enqueued_at_ms = enqueued_at_ms - 1`);
      await client.query('begin; savepoint nested');
      const cut = endedBefore(client, ending, (text) => /insert into \S+request/.test(text));
      const run: PostgresTransaction['run'] = async (text, values) => {
        if (/insert into \S+ready|enqueue_one/.test(text)) await client.query('savepoint beside');
        return cut.run(text, values);
      };
      const result = await store
        .enqueue([job, ...others], { requestId, transaction: { run } })
        .catch((error: unknown) => error);
      await client.query('commit');
      await store.enqueue([job, ...others], { requestId });
      expect((await store.claim(CLAIM)).filter(({ payload }) => payload === job.payload)).toHaveLength(1);
      expect(result).toMatchObject({ code: 'STORE_FAILED', outcome });
    });
  }
}

it('does not record the request id for the duplicate of a job that is rolled back just before the commit', async (harness, client) => {
  const [store, requestId] = [await harness.open(), 'order'];
  const jobs = [{ ...JOB, dedupe: { key: 'report' } }];
  const transaction = endedBefore(client, 'rollback to nested; commit', (text) => /insert into \S+request/.test(text));
  await client.query('begin; savepoint nested');
  await store.enqueue(jobs, { transaction });
  await expect(store.enqueue(jobs, { requestId, transaction })).rejects.toMatchObject(REJECTED);
  expect(await store.enqueue(jobs, { requestId })).toMatchObject([{ outcome: 'created' }]);
});

it('concurrent calls send one query at a time to a pg client', async (harness, client) => {
  const store = await harness.open();
  const queries = { open: 0, most: 0 };
  const counting = {
    connection: client.connection,
    query(text: string, values: unknown[]) {
      queries.most = Math.max(queries.most, ++queries.open);
      return client.query(text, values).finally(() => queries.open--);
    },
  };
  await client.query('begin');
  const jobs = [JOB, JOB, keyed('a'), keyed('b')];
  await Promise.all(jobs.map((job) => store.enqueue([job], { transaction: pgTransaction(counting) })));
  expect(queries.most).toBe(1);
});
