import { hostname } from 'node:os';
import { memoryStore } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from './producer/queue.js';
import { systemClock } from './runtime/system-clock.js';
import { systemRandom } from './runtime/system-random.js';
import { createWorker, startWorker } from './start-worker.js';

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

it('rejects a misspelt option of a worker or a queue, and warns once of each other unknown one', () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => emitWarning.mockRestore());
  const store = memoryStore({ clock: systemClock, random: systemRandom });
  const handler = () => undefined;
  expect(() => createWorker({ store, queue: 'mail', handler, concurency: 5 })).toThrow('did you mean concurrency?');
  expect(() => new Queue('mail', { store, default: {} })).toThrow('did you mean defaults?');
  for (const queue of ['mail', 'fax']) createWorker({ store, queue, handler, queueLabel: 'Mail' });
  expect(emitWarning.mock.calls.map(([message]) => message)).toEqual([
    'Worker: option queueLabel is unknown, and is ignored. Did you mean "queue"?',
  ]);
});

it.each([
  ['advances them', 60_000, () => vi.advanceTimersByTimeAsync(60_500)],
  ['waits in real time', 5, () => {}],
])('times a handler out if a test with fake timers %s', async (_, timeoutMs, passTime) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const store = memoryStore({ clock: systemClock, random: systemRandom });
  const worker = startWorker({ store, queue: 'mail', timeoutMs, handler: () => new Promise(() => {}) });
  const [started, failed] = ['started', 'failed'].map((name) => new Promise((resolve) => worker.on(name, resolve)));
  await new Queue('mail', { store }).enqueue('send', null);
  await started;
  await passTime();
  expect(await failed).toMatchObject({ error: { name: 'JobTimeoutError' } });
  await worker.close();
  expect(vi.getTimerCount()).toBe(0);
});
