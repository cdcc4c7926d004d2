import {
  countRoundTrips,
  exerciseAging,
  exerciseMonitoringCost,
  exerciseOtherNames,
} from '@holdfast/store-tests/suites';
import { expect, vi } from 'vitest';
import { migrateMysqlStore } from '../src/index.js';
import { databaseTests, findTestDatabase } from './harness/test-database.js';

const databaseTest = databaseTests();

exerciseOtherNames(databaseTest, 3306);
exerciseMonitoringCost(databaseTest, 3306);
exerciseAging(databaseTest, 3306);

databaseTest('enqueues and claims take few round trips', async (harness) => {
  const onMariaDb = {
    enqueue: 3,
    requestId: 4,
    dedupeKey: 4,
    duplicate: 2,
    claim: 4,
    concurrency: 4,
    rate: 4,
    groups: 5,
    ordered: 5,
  };
  // MySQL has no timeout for idle transactions, so the store restores the session's timeouts after each commit.
  const extra = (await findTestDatabase())?.kind === 'MySQL' ? 1 : 0;
  const expected = Object.entries(onMariaDb).map(([call, trips]) => [call, trips + extra]);
  expect(await countRoundTrips(harness, 3306)).toEqual(Object.fromEntries(expected));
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
