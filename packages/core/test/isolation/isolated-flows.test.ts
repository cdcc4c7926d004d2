import { Flows, openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from '../log-store/thread/scratch-directory.js';

const FILE = new URL('handlers/flows.mjs', import.meta.url);

it('gives an isolated handler its flow, its dependencies and its batch', { timeout: 60_000 }, async () => {
  const store = await openLogStore({ directory: scratchDirectory() });
  const queue = new Queue('work', { store });
  const flows = new Flows({ store });
  const worker = startWorker({ store, queue: 'work', isolation: 'thread', file: FILE, concurrency: 1 });
  onTestFinished(() => worker.close().then(() => store.close()));

  const date = new Date(0);
  const { id, jobs } = await flows.enqueue({ a: queue.draft('a', date), b: queue.draft('b', null, { after: ['a'] }) });
  expect(await queue.waitFor(jobs.b)).toEqual({
    flow: { id, key: 'b' },
    dependencies: { a: { jobId: jobs.a, state: 'completed', result: date } },
  });

  const batch = await flows.openBatch({ callback: queue.draft('report', null) });
  await batch.add([queue.draft('row', 1)]);
  await batch.seal();
  expect(await queue.waitFor(batch.callbackId)).toEqual({
    flow: { id: batch.id, key: 'callback' },
    dependencies: {},
    batch: { total: 1, completed: 1, dead: 0, cancelled: 0 },
  });
});

it('gives a spare slot to the job that an isolated handler waits for', { timeout: 60_000 }, async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory, shared: true });
  const queue = new Queue('work', { store });
  const file = new URL('handlers/waiting.mjs', import.meta.url);
  const worker = startWorker({ store, queue: 'work', isolation: 'process', file, concurrency: 1 });
  onTestFinished(() => worker.close().then(() => store.close()));
  expect(await queue.waitFor((await queue.enqueue('order', directory)).id)).toBe('pdf');
});
