import { setImmediate } from 'node:timers/promises';
import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { Flows } from '../../producer/start-flows.js';
import { startWorker } from '../../start-worker.js';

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
const lastOf = async (updates: AsyncIterable<unknown>) => {
  for await (const _ of updates);
};

function start(options: object) {
  const worker = startWorker({ store, clock, queue: 'reports', concurrency: 2, graceMs: 0, ...options });
  onTestFinished(async () => void (await Promise.all([worker.close(), clock.advance(3000)])));
  return worker;
}

/** Lets `count` handlers run `report` for ten seconds. */
async function run(report: () => unknown, { count = 2, handlers = {}, ...options } = {}) {
  await queue.enqueueMany(Array(count).fill({ name: 'report', payload: null }));
  const worker = start({ handlers: { report, page: () => {}, ...handlers }, ...options });
  await settled();
  await clock.advance(10_000);
  return worker;
}

describe('warns once if all slots wait for jobs that need one', () => {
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
    ['among other jobs', () => Promise.all([enqueueAndWait(queue, 'unhandled'), enqueueAndWait(queue)])],
    ['for the last job of a flow', async () => queue.waitFor((await flows.enqueue(chain())).jobs.last)],
    ['for a flow', async () => lastOf(flows.watch((await flows.enqueue(chain())).id))],
    ['for a batch', async () => lastOf(flows.watch((await batch()).id))],
    ["for a batch's callback", async () => new Queue('mail', { store }).waitFor((await batch()).callbackId)],
  ])('%s', async (_, report) => {
    await run(report);
    expect(warnings).toEqual([
      expect.stringMatching(/^Every slot of the worker of "reports" \(concurrency 2\).*reports\/page.*step\.spawn/),
    ]);
  });

  it('with a concurrency of 1', async () => {
    await run(() => enqueueAndWait(queue), { count: 1, concurrency: 1 });
    expect(warnings).toEqual([expect.stringContaining('(concurrency 1)')]);
  });

  it("of a name's concurrency, although the worker has free slots", async () => {
    await run(() => enqueueAndWait(queue, 'report'), { concurrency: 10, concurrencyByName: { report: 2 } });
    expect(warnings).toEqual([expect.stringContaining('has for "report" jobs (concurrency 2)')]);
  });

  it('through a job that is running and waits too', async () => {
    const handlers = { chapter: () => enqueueAndWait(queue) };
    await run(() => enqueueAndWait(queue, 'chapter'), { count: 1, handlers });
    expect(warnings).toEqual([expect.stringContaining('reports/page')]);
  });

  it('through a worker of another queue', async () => {
    start({ queue: 'mail', concurrency: 10, handlers: { send: () => enqueueAndWait(queue) } });
    await run(() => enqueueAndWait(new Queue('mail', { store }), 'send'));
    expect(warnings).toEqual([expect.stringMatching(/worker of "reports".*reports\/page/)]);
  });

  it('after a longer time if another worker could run those jobs, but does not', async () => {
    await queue.enqueue('slow', null);
    start({ name: 'other', concurrency: 1, handlers: { slow: forever, page: () => {} } });
    await settled();
    await run(() => enqueueAndWait(queue));
    expect(warnings).toEqual([]);
    await clock.advance(30_000);
    expect(warnings).toHaveLength(1);
  });

  it('in a chunk', async () => {
    const chunks = { index: { size: 2, waitMs: 0, handler: () => enqueueAndWait(queue) } };
    await queue.enqueueMany(Array(2).fill({ name: 'index', payload: null }));
    await run(forever, { count: 0, concurrency: 1, chunks });
    expect(warnings).toHaveLength(1);
  });

  it('only when their delay has passed', async () => {
    await run(() => enqueueAndWait(queue, 'page', { delayMs: 20_000 }));
    expect(warnings).toEqual([]);
    await clock.advance(45_000);
    expect(warnings).toHaveLength(1);
  });
});

describe('does not warn', () => {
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
    const slow = () => new Promise<void>((resolve) => clock.setTimer(15_000, resolve));
    start({ name: 'other', concurrency: 1, handlers: { slow, page: () => {} } });
    await settled();
    await run(() => enqueueAndWait(queue));
    await clock.advance(60_000);
    expect([warnings, (await queue.counts()).completed]).toEqual([[], 5]);
  });

  it('if the worker is paused', async () => {
    const worker = await run(() => enqueueAndWait(queue, 'page', { delayMs: 11_000 }));
    worker.concurrency = 0;
    await clock.advance(60_000);
    expect([warnings, await queue.counts()]).toMatchObject([[], { leased: 2, ready: 2 }]);
  });
});
