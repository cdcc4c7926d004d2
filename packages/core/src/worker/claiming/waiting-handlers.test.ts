import { setImmediate } from 'node:timers/promises';
import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { Flows } from '../../producer/start-flows.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { startWorker } from '../../start-worker.js';
import type { Job } from '../handlers/handler.js';
import { RETIRE } from '../worker.js';

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;
let flows: Flows;
let warnings: string[];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('reports', { store });
  flows = new Flows({ store, clock });
  warnings = [];
  backgroundTasksOf(store).logger = { warn: (line) => warnings.push(line) };
  // It runs last, and ends the remaining waits.
  onTestFinished(() => store.close());
});

const forever = () => new Promise(() => {});
const enqueueAndWait = async (target: Queue, name = 'page', options = {}) =>
  target.waitFor((await target.enqueue(name, null, options)).id);
const sleep = (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve));
const lastOf = async (updates: AsyncIterable<unknown>) => {
  for await (const _ of updates);
};

function start(options: object) {
  const worker = startWorker({ store, clock, queue: 'reports', concurrency: 2, graceMs: 0, ...options });
  onTestFinished(async () => void (await Promise.all([worker.close(), clock.advance(3000)])));
  return worker;
}

/** Lets `count` handlers run `report` for ten seconds. */
async function run(report: (job: Job) => unknown, { count = 2, handlers = {}, ...options } = {}) {
  await queue.enqueueMany(Array(count).fill({ name: 'report', payload: null }));
  const worker = start({ handlers: { report, page: () => {}, ...handlers }, ...options });
  await settled();
  await clock.advance(10_000);
  return worker;
}

/** Counts the calls of a handler that are running at once. */
function counted(handler: (job: Job) => unknown) {
  const calls = { running: 0, most: 0, ended: 0 };
  const call = async (job: Job) => {
    calls.most = Math.max(calls.most, ++calls.running);
    await handler(job);
    calls.running--;
    calls.ended++;
  };
  return { calls, call };
}

async function expectResolved(): Promise<void> {
  expect([warnings, await queue.counts()]).toMatchObject([[], { scheduled: 0, ready: 0, leased: 0, dead: 0 }]);
}

/** Stands for a worker in another process, which is busy with one job and could run any other. */
async function occupyRemoteWorker(name: string): Promise<void> {
  await queue.enqueue(name, null);
  await store.claim({ queues: ['reports'], limit: 1, leaseMs: 3_600_000, worker: 'remote' });
}

describe('gives a spare slot if all slots wait for jobs that need one', () => {
  const chain = () => ({ first: queue.draft('page', null), last: queue.draft('page', null, { after: ['first'] }) });
  const batch = async () => {
    const opened = await flows.openBatch({ callback: new Queue('mail', { store }).draft('send', null) });
    await opened.add([queue.draft('page', null)]);
    await opened.seal();
    return opened;
  };

  it.each<[string, () => Promise<unknown>]>([
    ['with waitFor', () => enqueueAndWait(queue)],
    ['on another Queue object', () => enqueueAndWait(new Queue('reports', { store: storeView(store, {}) }))],
    ['after a timer', () => setImmediate().then(() => enqueueAndWait(queue))],
    ['with watch', async () => lastOf(queue.watch((await queue.enqueue('page', null)).id))],
    ['among other jobs', () => Promise.race([enqueueAndWait(new Queue('idle', { store })), enqueueAndWait(queue)])],
    ['for the last job of a flow', async () => queue.waitFor((await flows.enqueue(chain())).jobs.last)],
    ['for a flow', async () => lastOf(flows.watch((await flows.enqueue(chain())).id))],
    ['for a batch', async () => lastOf(flows.watch((await batch()).id))],
    ["for a batch's callback", async () => new Queue('mail', { store }).waitFor((await batch()).callbackId)],
  ])('%s', async (_, report) => {
    start({ queue: 'mail', handlers: { send: () => {} } });
    await run(report);
    // Watches poll in real time.
    await vi.waitFor(() => clock.advance(1000).then(expectResolved));
  });

  it('for a whole backlog, without delay and within the concurrency', async () => {
    const [reports, pages] = [counted(() => enqueueAndWait(queue)), counted(() => sleep(10))];
    await run(reports.call, { count: 300, concurrency: 10, handlers: { page: pages.call } });
    expect(reports.calls).toMatchObject({ ended: 300, most: 10 });
    await expectResolved();
  });

  it('with a concurrency of 1, and to one job at a time', async () => {
    await queue.enqueueMany(Array(5).fill({ name: 'page', payload: null, priority: 1 }));
    const [reports, pages] = [counted(() => enqueueAndWait(queue, 'page', { priority: 2 })), counted(() => sleep(10))];
    await run(reports.call, { count: 3, concurrency: 1, handlers: { page: pages.call } });
    expect([reports.calls, pages.calls]).toMatchObject([
      { ended: 3, most: 1 },
      { ended: 8, most: 1 },
    ]);
  });

  it("of a name's concurrency, although the worker has free slots", async () => {
    const report = ({ priority }: Job) => priority === 0 && enqueueAndWait(queue, 'report', { priority: 1 });
    await run(report, { count: 4, concurrency: 10, concurrencyByName: { report: 2 } });
    await expectResolved();
  });

  it('for nested waits, to the innermost job first', async () => {
    const chapters = counted(() => enqueueAndWait(queue));
    await run(() => enqueueAndWait(queue, 'chapter'), {
      count: 20,
      concurrency: 5,
      handlers: { chapter: chapters.call },
    });
    await expectResolved();
    expect(chapters.calls.most).toBeLessThanOrEqual(5);
  });

  it('for a job that the awaited one has spawned', async () => {
    await queue.enqueue('chapter', null, { priority: 0 });
    const [{ id }] = await Array.fromAsync(queue.jobs());
    const chapter = (_: Job, { step }) => step.spawn('pages', [queue.draft('page', null)]).then(() => {});
    await run(() => queue.waitFor(id), { concurrency: 1, handlers: { chapter }, steps: {} });
    await expectResolved();
  });

  it('for the head of the ordered group of the awaited job', async () => {
    await new Limits(store).declare({ queues: { reports: { groups: { ordered: true } } } });
    const report = () =>
      queue.enqueue('cover', null, { group: 'a' }).then(() => enqueueAndWait(queue, 'page', { group: 'a' }));
    await run(report, { handlers: { cover: () => {} } });
    await expectResolved();
  });

  it('across queues, where it adds no waiting handler', async () => {
    const sends = counted(() => enqueueAndWait(queue));
    start({ queue: 'mail', concurrency: 1, handlers: { send: sends.call } });
    await run(() => enqueueAndWait(new Queue('mail', { store }), 'send'), { count: 10 });
    expect(sends.calls).toMatchObject({ ended: 10, most: 1 });
    await expectResolved();
  });

  it('in two workers of one queue', async () => {
    start({ name: 'other', handlers: { report: () => enqueueAndWait(queue), page: () => {} } });
    await run(() => enqueueAndWait(queue), { count: 10 });
    await expectResolved();
  });

  it.each([
    ['a replica that may be deadlocked too', 'report', 30_000],
    ['a worker that is busy with another job', 'slow', 600_000],
  ])('after a longer time beside %s', async (_, name, patienceMs) => {
    await occupyRemoteWorker(name);
    await run(() => enqueueAndWait(queue));
    await clock.advance(patienceMs - 10_000);
    expect((await queue.counts()).completed).toBe(0);
    await clock.advance(40_000);
    expect([warnings, (await queue.counts()).completed]).toEqual([[], 4]);
  });

  it('in and for a chunk', async () => {
    const chunks = {
      index: { size: 2, waitMs: 0, handler: () => enqueueAndWait(queue, 'word').then(() => {}) },
      word: { size: 2, waitMs: 100, handler: () => {} },
    };
    await queue.enqueueMany(Array(6).fill({ name: 'index', payload: null }));
    await run(forever, { count: 0, concurrency: 1, chunks });
    await expectResolved();
  });

  it('whose handlers belong to a retired worker', async () => {
    const retired = await run(() => enqueueAndWait(queue, 'page', { delayMs: 20_000 }));
    const successor = start({ handlers: { page: () => {} } });
    void retired[RETIRE](successor);
    await clock.advance(60_000);
    await expectResolved();
  });
});

describe('warns once if a spare slot does not help', () => {
  it('because the awaited job is behind its handler in an ordered group', async () => {
    await new Limits(store).declare({ queues: { reports: { groups: { ordered: true } } } });
    await queue.enqueue('report', null, { group: 'a' });
    await run(() => enqueueAndWait(queue, 'page', { group: 'a' }), { count: 0, concurrency: 1 });
    await clock.advance(300_000);
    expect(warnings).toEqual([expect.stringMatching(/reports\/page.*ordered group.*step\.spawn/)]);
  });

  it('because every job in one waits too', async () => {
    const reports = counted(() => enqueueAndWait(queue, 'report'));
    await run(reports.call);
    await clock.advance(300_000);
    expect([reports.calls.most, warnings]).toEqual([102, [expect.stringContaining('100 spare slots')]]);
  });
});

describe('gives no spare slot', () => {
  it('for a long wait, because a concurrency can be a lock', async () => {
    start({ queue: 'pdf', handler: () => sleep(180_000) });
    const reports = counted(() => enqueueAndWait(new Queue('pdf', { store })));
    await run(reports.call, { count: 3, concurrency: 1 });
    await clock.advance(600_000);
    expect(reports.calls).toMatchObject({ ended: 3, most: 1 });
  });

  it('if one slot is left, and reads no job', async () => {
    const read = vi.spyOn(store, 'job');
    await run(() => enqueueAndWait(queue), { count: 9, concurrency: 10 });
    expect([warnings, (await queue.counts()).completed, read.mock.calls]).toEqual([[], 18, []]);
  });

  it('if one slot is only busy', async () => {
    await queue.enqueue('slow', null);
    await run(() => enqueueAndWait(queue), { count: 1, handlers: { slow: forever } });
    expect([warnings, await queue.counts()]).toMatchObject([[], { leased: 2, ready: 1 }]);
  });

  it('if requests wait while the slots are busy', async () => {
    await run(forever);
    for (let request = 0; request < 2; request++) enqueueAndWait(queue).catch(() => {});
    await clock.advance(10_000);
    expect([warnings, await queue.counts()]).toMatchObject([[], { leased: 2, ready: 2 }]);
  });

  it('if the handlers that began the waits have returned', async () => {
    const report = async () => {
      await queue.enqueue('slow', null);
      enqueueAndWait(queue, 'page', { priority: 9 }).catch(() => {});
      await setImmediate();
    };
    await run(report, { handlers: { slow: forever } });
    expect([warnings, await queue.counts()]).toMatchObject([[], { completed: 2, leased: 2, ready: 2 }]);
  });

  it.each<[string, () => Promise<unknown>]>([
    ['is in another queue', () => enqueueAndWait(new Queue('mail', { store }))],
    ['has a name that the worker does not handle', () => enqueueAndWait(queue, 'unhandled')],
    ['is in a paused queue', () => queue.pause().then(() => enqueueAndWait(queue))],
  ])('if the awaited job %s', async (_, report) => {
    await run(report);
    await clock.advance(120_000);
    expect([warnings, (await queue.counts()).leased]).toEqual([[], 2]);
  });

  it.each<[string, () => unknown]>([
    ['running', forever],
    ['retried', () => Promise.reject(new Error('Busy'))],
  ])('if the awaited job is %s in another worker', async (_, page) => {
    start({ name: 'other', handlers: { page } });
    await settled();
    await run(() => enqueueAndWait(queue, 'page', { maxAttempts: 100, backoff: { kind: 'fixed', baseMs: 1000 } }));
    expect([warnings, (await queue.counts()).completed]).toEqual([[], 0]);
  });

  it('if another worker runs the awaited jobs after its own', async () => {
    await queue.enqueue('slow', null);
    start({ name: 'other', concurrency: 1, handlers: { slow: () => sleep(900_000), page: () => {} } });
    await settled();
    const page = vi.fn();
    await run(() => enqueueAndWait(queue), { handlers: { page } });
    await clock.advance(900_000);
    expect([warnings, (await queue.counts()).completed, page.mock.calls]).toEqual([[], 5, []]);
  });

  it('if the worker is paused', async () => {
    const worker = await run(() => enqueueAndWait(queue, 'page', { delayMs: 11_000 }));
    worker.concurrency = 0;
    await clock.advance(60_000);
    expect([warnings, await queue.counts()]).toMatchObject([[], { leased: 2, ready: 2 }]);
  });
});
