/** What the next release adds to the previous recording. Rewrite this file for each release. */

import type { Clock, FailItem, JobError, JobStore } from '@holdfast/contract';
import { type Job, Queue, type StreamContext, startWorker } from '@holdfast/core';
import { FIELDS, LONG_STREAM } from './expected-data.js';

const WEEK_MS = 7 * 86_400_000;

/**
 * For each new key of the expected data, a function that stores something and returns the key's value. It is not called
 * if the previous recording has the key. Use only new queues, and leave no job that changes its state within a day.
 */
export const NEW_DATA: Readonly<Record<string, (store: JobStore, clock: Clock) => Promise<unknown>>> = {
  fields: async (store) => ({
    ended: await storeFailure(store, FIELDS.errors.ended, 'dead'),
    retrying: await storeFailure(store, FIELDS.errors.retrying, { retryInMs: WEEK_MS }),
  }),
  longStream: storeLongStream,
};

async function storeLongStream(store: JobStore, clock: Clock): Promise<string> {
  const handler = async ({ attempt }: Job, { step, stream }: StreamContext): Promise<void> => {
    await step.run('build', () => {
      for (const value of LONG_STREAM) stream(value);
    });
    stream(`attempt ${attempt}`.padEnd(20_000));
    // A stack would record this machine's paths.
    throw Object.assign(new Error('The upload failed.'), { stack: '' });
  };
  const queue = new Queue('long-streams', { store });
  const { id } = await queue.enqueue('build', null, { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 0 } });
  // Background tasks would change the data of earlier releases.
  const onlyJobs = { scheduler: false, coordinator: false, reportDeaths: false };
  const worker = startWorker({ ...onlyJobs, store, clock, queue: queue.name, handler });
  for await (const { end } of queue.stream(id, { tail: 0 })) if (end !== undefined) await worker.close();
  return id;
}

async function storeFailure(store: JobStore, error: JobError, then: FailItem['then']): Promise<string> {
  await store.enqueue([{ queue: 'fields', name: 'send', payload: '{}', timeoutMs: 70_000, ...FIELDS.job }]);
  const [job] = await store.claim({ queues: ['fields'], limit: 1, leaseMs: 60_000, worker: 'worker-1' });
  const { id, token } = job!;
  await store.note([{ id, token, runMeta: FIELDS.runMeta }]);
  await store.fail([{ id, token, error, then }]);
  return id;
}
