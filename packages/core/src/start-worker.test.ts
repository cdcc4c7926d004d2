import { hostname } from 'node:os';
import { memoryStore } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { Queue } from './queue/producer/queue.js';
import { createWorker, startWorker } from './start-worker.js';
import { systemClock } from './system-clock.js';
import { systemRandom } from './system-random.js';

it('names a worker after its host, process and queues, within the length limit', () => {
  const store = memoryStore({ clock: systemClock, random: systemRandom });
  const handler = () => undefined;
  expect(createWorker({ store, queue: ['mail', 'fax'], handler }).name).toBe(`${hostname()}:${process.pid}/mail+fax`);
  expect(Buffer.byteLength(createWorker({ store, queue: 'é'.repeat(50), handler }).name)).toBeLessThanOrEqual(100);
  expect(createWorker({ store, queue: 'mail', handler, name: 'mine' }).name).toBe('mine');
  // As with environment variables that are not set.
  const unset: object = { name: undefined, clock: undefined };
  expect(createWorker({ store, queue: 'mail', handler, ...unset }).name).toBe(`${hostname()}:${process.pid}/mail`);
});

it('starts a worker on the system clock', async () => {
  const store = memoryStore({ clock: systemClock, random: systemRandom });
  const queue = new Queue('mail', { store });
  const worker = startWorker({ store, queue: 'mail', handlers: { send: (job) => job.payload } });
  const completed = new Promise<string>((resolve) => worker.on('completed', ({ job }) => resolve(job.id)));
  const { id } = await queue.enqueue('send', { to: 'ada' });
  expect(await completed).toBe(id);
  expect(await queue.job(id)).toMatchObject({ state: 'completed', result: { to: 'ada' } });
  await worker.close();
});
