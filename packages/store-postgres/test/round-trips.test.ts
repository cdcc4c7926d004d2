import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import {
  countRoundTrips,
  exerciseAging,
  exerciseMonitoringCost,
  exerciseOtherNames,
} from '@holdfast/store-tests/suites';
import pg from 'pg';
import { expect } from 'vitest';
import { openPostgresStore } from '../src/index.js';
import { databaseTests } from './harness/test-database.js';

const databaseTest = databaseTests();

exerciseOtherNames(databaseTest, 5432);
exerciseMonitoringCost(databaseTest, 5432);
exerciseAging(databaseTest, 5432);

databaseTest('enqueues and claims take few round trips', async (harness) => {
  expect(await countRoundTrips(harness, 5432)).toEqual({
    enqueue: 1,
    requestId: 1,
    dedupeKey: 1,
    duplicate: 3,
    claim: 1,
    // With a single round trip, a process whose handlers block its event loop cannot keep the queue locked.
    concurrency: 1,
    groups: 1,
    rate: 3,
    ordered: 3,
  });
});

databaseTest('a repeated request gets the same ids, even if they have the most digits', async (harness) => {
  const store = await harness.open();
  await harness.query(`select setval('${harness.schema}.job_number', ${2 * 36 ** 10 - 2})`);
  const jobs = [0, 60_000, 0].map((delayMs) => ({ queue: 'mail', name: 'send', payload: '{}', delayMs }));
  const enqueueAll = () => Promise.all(['one', "t'wo"].map((requestId) => store.enqueue(jobs, { requestId })));
  expect(await enqueueAll()).toEqual(await enqueueAll());
  const enqueueOne = () => store.enqueue(jobs.slice(0, 1), { requestId: 'three' });
  expect(await enqueueOne()).toEqual(await enqueueOne());
});

databaseTest('concurrent claims of one round trip stay within the concurrency', async (harness) => {
  const stores = [await harness.open(), await harness.open(), await harness.open()];
  const value = JSON.stringify({ declared: { concurrency: 3 } });
  await stores[0]!.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key: 'queue/mail', value }] });
  await stores[0]!.enqueue(Array(100).fill({ queue: 'mail', name: 'send', payload: '{}' }));
  for (let round = 0; round < 20; round++) {
    const claims = stores.map((store) => store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' }));
    expect(await stores[0]!.ack((await Promise.all(claims)).flat())).toEqual(['ok', 'ok', 'ok']);
  }
});

for (const pipeline of [false, true]) {
  databaseTest(`transactions work on a provided pool with pipeline: ${pipeline}`, async ({ url, schema }) => {
    const pool = new pg.Pool({ connectionString: url, pipeline });
    const store = await openPostgresStore({ pool, schema });
    try {
      const enqueue = () =>
        store.enqueue([{ queue: 'mail', name: 'send', payload: '{}', group: 'A' }], { requestId: 'one' });
      expect(await enqueue()).toEqual(await enqueue());
      expect(await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'one' })).toHaveLength(1);
    } finally {
      await store.close();
      await pool.end();
    }
  });
}
