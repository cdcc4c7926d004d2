import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, settled, VirtualClock } from '@holdfast/testing';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { Worker } from './worker.js';

const JOB = { queue: 'pdf', name: 'render', payload: 'null', backoff: { kind: 'fixed', baseMs: 0 } };

let clock: VirtualClock;
let store: MemoryStore;
let warnings: string[];
/** Functions that finish the running handlers, by job id. */
let running: Map<string, () => void>;

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  warnings = [];
  running = new Map();
  Object.assign(backgroundTasksOf(store).logger, { warn: (line) => warnings.push(line) });
});

/** Enqueues jobs whose attempts have ended in these ways. No other job of their queue may be ready. */
async function add(count, endings, fields = {}) {
  const job = { ...JOB, ...fields };
  const ids = (await store.enqueue(Array(count).fill(job))).map(({ id }) => id);
  for (const ending of endings) {
    const leases = await store.claim({ queues: [job.queue], limit: count, leaseMs: 100, worker: 'earlier' });
    const error = { class: 'Error', message: 'no' };
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    if (ending === 'failure') await store.fail(leases.map(({ id, token }) => ({ id, token, error, then: 'backoff' })));
    await clock.advance(1000);
  }
  return ids;
}

const handler = ({ id }) => new Promise((finish) => running.set(id, finish)).finally(() => running.delete(id));

async function start(options = {}) {
  const worker = new Worker({ store, queue: 'pdf', name: 'w', clock, handler, graceMs: 0, ...options }).start();
  onTestFinished(() => Promise.all([worker.close(), clock.advance(3000)]));
  await settled();
  return worker;
}

const stored = (ids) => Promise.all(ids.map((id) => store.job(id)));

it.each([
  [['crash', 'crash'], 5, 1],
  [['failure', 'crash'], 3, 1],
  [['crash'], 2, 1],
  [['crash'], 5, 3],
  [['crash', 'failure', 'crash'], 5, 3],
  [['crash', 'crash', 'failure'], 4, 3],
])('after %j with %i attempts, runs %i of 3 jobs at once', async (endings, maxAttempts, count) => {
  await add(3, endings, { maxAttempts });
  await start();
  expect(running.size).toBe(count);
});

it('lets suspects wait in the store without using an attempt, while other jobs go on', async () => {
  const [first, ...others] = await add(3, ['crash', 'crash']);
  const ordinary = await add(2, []);
  await start();
  await clock.advance(60_000);
  expect([...running.keys()]).toEqual([first, ...ordinary]);
  expect(await stored(others)).toMatchObject(Array(2).fill({ state: 'scheduled', attempts: 2 }));
  expect(warnings).toEqual([expect.stringContaining(`Job ${first} (pdf/render) starts attempt 3`)]);
  for (let left = 3; left > 0; left--) {
    expect(running.size).toBe(3);
    [...running].find(([id]) => !ordinary.includes(id))[1]();
    await clock.advance(60_000);
  }
  expect(await stored(others)).toMatchObject(Array(2).fill({ state: 'completed', attempts: 3 }));
});

it('stores the releases before any job of the claim starts', async () => {
  await add(2, ['crash', 'crash']);
  await add(1, []);
  let respond = () => {};
  const release = (items) => new Promise((resolve) => (respond = () => resolve(store.release(items))));
  await start({ store: storeView(store, { release }) });
  expect(running.size).toBe(0);
  respond();
  await settled();
  expect(running.size).toBe(2);
});

it('runs one suspect for all workers of a store, and the next when its worker has closed', async () => {
  await add(1, ['crash', 'crash']);
  const [other] = await add(1, ['crash', 'crash'], { queue: 'mail' });
  const worker = await start();
  await start({ queue: 'mail' });
  expect(running.has(other)).toBe(false);
  await Promise.all([worker.close(), clock.advance(3000)]);
  expect(running.has(other)).toBe(true);
});

it('lets another worker run a suspect whose worker was paused during the claim', async () => {
  const [id] = await add(1, ['crash', 'crash']);
  let respond = () => {};
  const responded = new Promise((resolve) => (respond = resolve));
  const claim = (request) => store.claim(request).finally(() => responded);
  const paused = await start({ store: storeView(store, { claim }) });
  paused.concurrency = 0;
  respond();
  await settled();
  expect(running.size).toBe(0);
  await start();
  expect([...running.keys()]).toEqual([id]);
});

it('does not let a suspect that never ends hold up the others for long, or fill their history', async () => {
  const [, second] = await add(2, ['crash', 'crash']);
  await start();
  await clock.advance(599_000);
  expect(running.size).toBe(1);
  await clock.advance(31_000);
  expect(running.size).toBe(2);
  expect((await store.job(second)).attemptLog.length).toBeLessThan(45);
});

it.each([
  [5, 3],
  [3, 1],
])('keeps chunks together until the last of %i attempts', async (maxAttempts, count) => {
  await add(3, ['crash', 'crash'], { maxAttempts });
  await start({ chunks: { render: { size: 3, handler: (jobs) => jobs.map(handler) } } });
  expect(running.size).toBe(count);
});

it('leaves no claim waiting in a log while a suspect runs', async () => {
  const [id] = await add(1, ['crash', 'crash']);
  Object.assign(store.capabilities, { kind: 'log' });
  const waiting = new Set();
  const claim = (request) => {
    if (request.waitMs > 0) waiting.add(request);
    return store.claim(request).finally(() => waiting.delete(request));
  };
  await start({ store: storeView(store, { claim }), queue: 'mail' });
  await start({ store: storeView(store, { claim }) });
  await add(1, [], { queue: 'mail' });
  await clock.advance(50);
  expect([running.size, waiting.size]).toEqual([2, 0]);
  running.get(id)();
  await clock.advance(50);
  expect(waiting.size).toBe(2);
});
