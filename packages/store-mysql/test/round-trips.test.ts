import {
  countRoundTrips,
  exerciseAging,
  exerciseMonitoringCost,
  exerciseOtherNames,
} from '@holdfast/store-tests/suites';
import mysql from 'mysql2/promise';
import { expect, onTestFinished, vi } from 'vitest';
import { migrateMysqlStore } from '../src/index.js';
import { databaseTests } from './harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

const databaseTest = databaseTests();

exerciseOtherNames(databaseTest, 3306);
exerciseMonitoringCost(databaseTest, 3306);
exerciseAging(databaseTest, 3306);

databaseTest('enqueues and claims take few round trips', async (harness) => {
  expect(await countRoundTrips(harness, 3306)).toEqual({
    enqueue: 2,
    requestId: 4,
    dedupeKey: 4,
    duplicate: 2,
    claim: 4,
    concurrency: 4,
    rate: 4,
    groups: 5,
    ordered: 5,
  });
});

databaseTest("an enqueue in the application's transaction takes six round trips", async (harness) => {
  const store = await harness.open();
  await store.sweepNow();
  const run = vi.fn((await harness.begin()).transaction.run);
  await store.enqueue([JOB], { transaction: { run } });
  expect(run).toHaveBeenCalledTimes(6);
});

for (const multipleStatements of [true, false]) {
  databaseTest(`a pool with multipleStatements: ${multipleStatements} keeps its timeouts`, async (harness) => {
    const pool = mysql.createPool({ uri: harness.url, connectionLimit: 1, multipleStatements });
    onTestFinished(() => pool.end());
    await pool.query('set session wait_timeout = 101, net_read_timeout = 102, net_write_timeout = 103');
    const timeouts = async () =>
      (await pool.query('select @@wait_timeout, @@net_read_timeout, @@net_write_timeout'))[0];
    const before = await timeouts();
    const store = await harness.open({ pool, session: false });
    await store.enqueue([JOB]);
    expect(await timeouts()).toEqual(before);
    await harness.control("alter table hf.ready add constraint no_bad check (name <> 'bad')");
    const failure = await store.enqueue([{ ...JOB, name: 'bad' }]).catch((error: unknown) => error);
    await harness.control('alter table hf.ready drop constraint no_bad');
    expect(failure).toMatchObject({ outcome: 'rejected' });
    expect(await timeouts()).toEqual(before);
  });
}

databaseTest('a job that is sent with its commit has its own number in its state row', async (harness) => {
  const store = await harness.open();
  // The job numbers must differ from the ids that the other tables generate.
  await harness.control('alter table hf.job auto_increment = 1000000');
  // The last job is too large to share a message with its state row.
  for (const more of [{}, { delayMs: 60_000 }, { payload: 'x'.repeat(600_000) }]) {
    await store.enqueue([{ ...JOB, group: 'tenant', ...more }]);
  }
  const states = ['ready', 'scheduled'].map((table) => `select number, group_position from hf.${table}`);
  const expected = await harness.control('select number, number as group_position from hf.job order by number');
  expect(expected).toHaveLength(3);
  expect(await harness.control(`${states.join(' union all ')} order by number`)).toEqual(expected);
});

databaseTest('a deferred write that fails rejects its call, with or without multiple statements', async (harness) => {
  const url = new URL(harness.url);
  url.searchParams.set('flags', '-MULTI_STATEMENTS');
  const stores = [await harness.open(), await harness.open({ connectionString: url.href })];
  await harness.query(`alter table ${harness.schema}.ready add constraint no_bad check (name <> 'bad')`);
  const calls = stores.map((store) => store.enqueue([{ queue: 'mail', name: 'bad', payload: '{}' }]));
  const settled = await Promise.allSettled(calls);
  await harness.query(`alter table ${harness.schema}.ready drop constraint no_bad`);
  const reason = { outcome: 'rejected', message: expect.stringContaining('no_bad') };
  expect(settled).toMatchObject([{ reason }, { reason }]);
  expect(await harness.query(`select number from ${harness.schema}.job`)).toEqual([]);
});

databaseTest(
  'a large store opens without building the indexes of job names',
  async (harness) => {
    const { schema, url: connectionString } = harness;
    const store = await harness.open();
    await store.enqueue(Array(225).fill({ queue: 'mail', name: 'x', payload: '' }));
    // A store is large from 50,001 rows in this table. The server creates them much faster than enqueues would.
    const columns =
      'queue_id, name, backoff_base_ms, backoff_max_ms, backoff_doubles, backoff_jitter, payload_size, enqueued_at_ms';
    await harness.control(
      `insert into hf.job (${columns}) select ${columns} from hf.job cross join (select number from hf.job) copies`,
    );
    await harness.query(`delete from ${schema}.migration where version = -7`);
    const logger = { log: vi.fn(), warn: vi.fn(), error: vi.fn() };
    await harness.open({ logger });
    expect(logger.warn).toHaveBeenCalledWith(expect.stringContaining('lacks migrations (7)'));
    expect(await migrateMysqlStore({ connectionString, schema, logger })).toContain('ready_name');
  },
  120_000,
);
