import { storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { pause } from '../../runtime/delays.js';
import { Worker } from '../worker.js';

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;
let acked: number;
/** How many jobs had been completed when each handler began to compute. */
let seen: number[];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('pdf', { store, defaults: { maxAttempts: 1 } });
  acked = 0;
  seen = [];
});

function compute(ms = 1000) {
  seen.push(acked);
  clock.stall(ms);
}

const computeLater = () => Promise.resolve(1000).then(compute);

/** Takes several round trips, as on MySQL. */
async function slowAck(items) {
  for (let trips = 0; trips < 4; trips++) await pause(clock, 10);
  acked += items.length;
  return store.ack(items);
}

async function add(count, name = 'render') {
  return (await queue.enqueueMany(Array(count).fill({ name, payload: null }))).map(({ id }) => id);
}

async function start(options, ack = slowAck) {
  const worker = new Worker({ store: storeView(store, { ack }), queue: 'pdf', name: 'w', clock, ...options }).start();
  worker.on('error', () => {});
  onTestFinished(() => Promise.all([worker.close({ graceMs: 0 }), clock.advance(3000)]));
  await settled();
  return worker;
}

it.each([
  ['at once', { handler: () => compute() }],
  ['after a promise, as behind an interceptor', { handler: computeLater }],
  ['and then awaits briefly', { handler: () => computeLater().then(() => pause(clock, 20)) }],
  ['in a claim of its own', { handler: () => compute(), concurrency: 1 }],
  ['in a chunk', { chunks: { render: { size: 1, handler: () => compute() } } }],
])('stores the outcome of a handler that computes %s before it starts the next', async (_, options) => {
  await add(5);
  await start(options);
  await clock.advance(6000);
  expect([seen, acked]).toEqual([[0, 1, 2, 3, 4], 5]);
});

it('adds up short computations', async () => {
  await add(6);
  await start({ handler: () => compute(70) });
  await clock.advance(1000);
  expect(seen).toEqual([0, 0, 0, 3, 3, 3]);
});

it.each([
  ['another name', 'mail', computeLater],
  ['the same name', 'render', () => compute()],
])('notices a computation after quick jobs with %s', async (_, name, heavy) => {
  await add(2, name);
  await start({ handler: () => acked >= 2 && heavy() });
  await clock.advance(1000);
  await add(3);
  await clock.advance(4000);
  expect(seen).toEqual([2, 3, 4]);
});

it('does not count the wait for its start toward the timeout or the duration of a job', async () => {
  await add(10);
  const worker = await start({ timeoutMs: 3000, handler: () => computeLater().then(() => pause(clock, 5)) });
  const durations = [];
  worker.on('completed', ({ durationMs }) => durations.push(durationMs));
  await clock.advance(12_000);
  expect(durations).toEqual(Array(10).fill(1045));
});

it.each([
  ['a handler', 50, () => computeLater().then(() => new Promise(() => {})), slowAck],
  ['the store', 250, () => compute(), () => new Promise(() => {})],
])('waits for %s that hangs for %i ms after a block of a second', async (_, waitMs, handler, ack) => {
  await add(2);
  await start({ handler }, ack);
  await clock.advance(waitMs - 1);
  expect(seen).toHaveLength(1);
  await clock.advance(2000);
  expect(seen).toHaveLength(2);
});

it('starts quick jobs without a pause, and settles those of a claim in one call', async () => {
  const ack = vi.fn((items) => store.ack(items));
  await start({ handler() {} }, ack);
  await add(30);
  await settled();
  expect(ack.mock.calls.map(([items]) => items.length)).toEqual([10, 10, 10]);
});

describe('a job that waits for its start', () => {
  it.each([
    ['closes', (worker) => void worker.close()],
    ['is paused', (worker) => Object.assign(worker, { concurrency: 0 })],
  ])('is released if the worker %s', async (_, stop) => {
    const [, id] = await add(3);
    stop(await start({ handler: () => compute() }));
    await clock.advance(100);
    expect([seen, await queue.counts()]).toMatchObject([[0], { completed: 1, ready: 2 }]);
    expect(await queue.job(id)).toMatchObject({ attempts: 0 });
  });

  it('does not count as running, and never starts if it is cancelled', async () => {
    const [, id] = await add(3);
    const worker = await start({ handler: () => compute() });
    expect(worker.running).toBe(0);
    await queue.cancel([id]);
    await clock.advance(3000);
    expect([seen, await queue.counts()]).toMatchObject([[0, 1], { completed: 2, cancelled: 1 }]);
  });

  it('keeps its lease', async () => {
    await add(10);
    await start({ leaseMs: 4000, handler: () => compute() });
    await clock.advance(12_000);
    expect(await queue.counts()).toMatchObject({ completed: 10 });
  });
});
