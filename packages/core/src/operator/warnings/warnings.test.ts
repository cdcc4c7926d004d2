import { backgroundTasksOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { startHistory } from '../../history/start-history.js';
import { Queue } from '../../producer/queue.js';
import { startWorker } from '../../start-worker.js';
import { Operator } from '../start-operator.js';

it('shows a new problem within seconds, although the previous check was slow', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const { warnings } = new Operator({ store, clock, warn: expect.unreachable });
  const metrics = await store.metrics();
  vi.spyOn(store, 'metrics').mockImplementationOnce(() => clock.advance(3000).then(() => metrics));
  expect((await warnings.list()).items).toEqual([]);

  const tasks = backgroundTasksOf(store);
  tasks.logger = { log() {}, error() {} };
  const task = tasks.create('retention');
  for (let run = 0; run < 3; run++) task.failed(new Error('Down'));
  await clock.advance(5000);
  expect((await warnings.list()).items).toMatchObject([{ kind: 'failingTask' }]);
});

it('reads the warnings, the queues and the history without waiting for a sync', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const handler = (_job, { step }) => step.run('charge', () => Promise.reject(new Error('Declined')));
  const worker = startWorker({ store, clock, queue: 'orders', steps: { maxAttempts: 3 }, handler });
  worker.on('dead', () => {});
  await store.enqueue(['orders', 'stalled'].map((queue) => ({ queue, name: 'n', payload: '1' })));
  await clock.advance(120_000);
  await worker.close();
  const reads = vi.spyOn(store, 'entries');
  const { warnings, queueList, views } = new Operator({ store, clock, warn: expect.unreachable });
  expect((await warnings.list()).items.map(({ kind }) => kind)).toEqual(['nobodyWorks', 'newError', 'deadJobs']);
  await Promise.all([queueList.page({}), views.history.series({}), views.processes.list()]);
  expect(reads).toHaveBeenCalled();
  expect(reads.mock.calls.filter(([, options]) => !options?.allowUnsynced)).toEqual([]);
});

it('warns while the commits of a store that does not measure its syncs are slow', async () => {
  const clock = new VirtualClock();
  const store = Object.assign(memoryStore({ clock, random: new SeededRandom(1) }), { histograms: undefined });
  const commit = store.commit.bind(store);
  const slow = vi.spyOn(store, 'commit').mockImplementation(async (change) => {
    await new Promise((done) => clock.setTimer(800, done));
    return commit(change);
  });
  startHistory({ store, clock });
  startWorker({ store, clock, queue: 'mail', handler() {} });
  const { warnings } = new Operator({ store, clock, warn: expect.unreachable });
  async function afterTwoMinutes() {
    for (let job = 0; job < 12; job++) {
      await store.enqueue([{ queue: 'mail', name: 'send', payload: '1' }]);
      await clock.advance(10_000);
    }
    return (await warnings.list()).items.map(({ text }) => text);
  }
  expect(await afterTwoMinutes()).toEqual([expect.stringMatching(/^Database commits are taking [78]\d\d to 800 ms/)]);
  slow.mockRestore();
  expect(await afterTwoMinutes()).toEqual([]);
});

it('does not take retried steps for failed jobs after a log has restored its counters', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  startHistory({ store, clock });
  let calls = 0;
  const handler = (_job, { step }) => step.run('charge', () => ++calls % 3 === 0 || Promise.reject(new Error('Busy')));
  const steps = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 100 } };
  startWorker({ store, clock, queue: 'orders', steps, handler });
  for (let job = 0; job < 18; job++) {
    await store.enqueue([{ queue: 'orders', name: 'pay', payload: '1' }]);
    await clock.advance(10_000);
  }
  const storage = async () => ({ recovery: { kind: 'clean', atMs: clock.now() } });
  Object.assign(store, { capabilities: { ...store.capabilities, kind: 'log' }, storage });
  expect((await new Operator({ store, clock, warn: expect.unreachable }).warnings.list()).items).toEqual([]);
});

it('lists a queue as unchecked while the check fails', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '1' }]);
  const { queueList } = new Operator({ store, clock, warn: expect.unreachable });
  vi.spyOn(store, 'metrics').mockRejectedValueOnce(new Error('Timed out'));
  expect((await queueList.page({})).queues).toMatchObject([{ isUnchecked: true }]);
  expect((await queueList.page({})).queues[0]).not.toHaveProperty('isUnchecked');
});

it('does not take the turns of a dashboard that was closed for a current check', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  await store.enqueue(Array.from({ length: 100 }, (_, index) => ({ queue: `q${index}`, name: 'send', payload: '1' })));
  await clock.advance(120_000);
  const { warnings } = new Operator({ store, clock, warn: expect.unreachable });
  await vi.waitUntil(async () => (await warnings.list()).unexaminedQueues === undefined, { interval: 0 });
  await clock.advance(300_000);
  expect((await warnings.list()).unexaminedQueues).toBeGreaterThan(0);
});

it('assumes that more groups than it can read wait as intended only while their queue has a worker', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  await new Queue('mail', { store }).pauseGroup('acme', { forMs: 3_600_000 });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '1', group: 'acme' }]);
  const page = await store.browse({ queue: 'mail' }, { limit: 1 });
  vi.spyOn(store, 'browse').mockResolvedValue({ ...page, next: 'more' });
  await clock.advance(360_000);
  const { warnings } = new Operator({ store, clock, warn: expect.unreachable });
  expect((await warnings.listAll()).problems).toEqual({ critical: 1, warning: 0 });
  startWorker({ store, clock, queue: 'mail', handler() {} });
  await clock.advance(1000);
  expect((await warnings.listAll()).problems).toBeUndefined();
});
