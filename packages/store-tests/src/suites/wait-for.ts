import { Queue, startWorker } from '@holdfast/core';
import { expect } from 'vitest';
import type { ReadableHarness } from './concurrent-calls.js';

type Harness = ReadableHarness<unknown>;

const KEEPS_NONE = { retention: { completed: { count: 0 } }, sweepMs: 50 };
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };
const PATIENTLY = { timeout: 20_000 };

export function exerciseWaits(databaseTest: (name: string, test: (harness: Harness) => Promise<void>) => void): void {
  databaseTest('waitFor gets every result from a worker in another process when no completed job is kept', manyWaits);
  databaseTest('retention skips a job that another process awaits, until that hold expires', expiringHold);
}

async function manyWaits(harness: Harness): Promise<void> {
  const [workerStore, store] = [await harness.open(KEEPS_NONE), await harness.open(KEEPS_NONE)];
  const queue = new Queue('mail', { store });
  const worker = startWorker({ store: workerStore, queue: 'mail', concurrency: 200, handler: (job) => job.payload });
  const payloads = Array.from({ length: 1500 }, (_, index) => index);
  const jobs = await queue.enqueueMany(payloads.map((payload) => ({ name: 'send', payload })));
  expect(await Promise.all(jobs.map(({ id }) => queue.waitFor(id)))).toEqual(payloads);
  await worker.close();
  await expect.poll(async () => (await queue.counts()).completed, PATIENTLY).toBe(0);
  await expect.poll(() => harness.query(`select number from ${harness.schema}.awaited`), PATIENTLY).toEqual([]);
}

async function expiringHold(harness: Harness): Promise<void> {
  const store = await harness.open(KEEPS_NONE);
  await store.sweepNow();
  await store.enqueue([{ ...JOB, name: 'awaited' }, JOB]);
  const columns = `${harness.schema}.awaited (number, process_id, until_ms)`;
  const hourMs = Date.now() + 3_600_000;
  await harness.query(
    `insert into ${columns} select number, -1, ${hourMs} from ${harness.schema}.job where name = 'awaited'`,
  );
  await store.ack(await store.claim(CLAIM));
  await store.sweepNow();
  expect(await harness.query(`select name from ${harness.schema}.job`)).toEqual([{ name: 'awaited' }]);
  await harness.query(`update ${harness.schema}.awaited set until_ms = 0`);
  await store.sweepNow();
  expect(await harness.query(`select name from ${harness.schema}.job`)).toEqual([]);
  await (await harness.open(KEEPS_NONE)).sweepNow();
  expect(await harness.query(`select number from ${harness.schema}.awaited`)).toEqual([]);
}
