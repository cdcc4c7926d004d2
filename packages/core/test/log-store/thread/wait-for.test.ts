import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from './scratch-directory.js';

async function queueThatKeepsNothing(): Promise<Queue> {
  const store = await openLogStore({ directory: scratchDirectory(), retention: { completed: { count: 0 } } });
  const worker = startWorker({ store, queue: 'mail', concurrency: 1000, handler: (job) => job.payload });
  onTestFinished(async () => {
    await worker.close();
    await store.close();
  });
  return new Queue('mail', { store });
}

it('resolves 10,000 waits even though no completed job is retained', { timeout: 60_000 }, async () => {
  const queue = await queueThatKeepsNothing();
  const payloads = Array.from({ length: 10_000 }, (_, index) => index);
  const jobs = await queue.enqueueMany(payloads.map((payload) => ({ name: 'send', payload })));
  expect(await Promise.all(jobs.map(({ id }) => queue.waitFor(id)))).toEqual(payloads);
  expect(await queue.counts()).toMatchObject({ completed: 0, leased: 0, ready: 0 });
});

it('resolves a wait that starts in the same turn in which the handler returns', { timeout: 60_000 }, async () => {
  const queue = await queueThatKeepsNothing();
  for (let payload = 0; payload < 100; payload++) {
    expect(await queue.waitFor((await queue.enqueue('send', payload)).id)).toBe(payload);
  }
});
