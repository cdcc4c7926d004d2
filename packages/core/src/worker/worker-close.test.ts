import { JobAbortedError, type JobStore, StoreFailedError, WorkerClosedError } from '@holdfast/contract';
import { VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, expect, it } from 'vitest';
import { expectWarnings } from '../../test/expect-warnings.js';
import { StoreHarness } from '../../test/store-harness.js';
import { Queue } from '../producer/queue.js';
import type { Handler } from './handlers/handler.js';
import { Worker } from './worker.js';

let clock: VirtualClock;
let harness: StoreHarness;
let store: JobStore;
let queue: Queue;
let released: string[];

beforeEach(() => {
  clock = new VirtualClock();
  harness = new StoreHarness(clock);
  store = harness.store;
  queue = new Queue('mail', { store });
  released = [];
});

function startWorker(send: Handler, options = {}): Worker {
  const worker = new Worker({
    store,
    queue: 'mail',
    handlers: { send },
    ...options,
    name: 'tester',
    clock,
    graceMs: 5000,
    leaseMs: 3000,
  });
  worker.on('released', ({ job }) => released.push(job.id));
  return worker.start();
}

/** Records the virtual time at which a promise resolves. */
function endOf(promise: Promise<unknown>): { atMs: number | undefined } {
  const end: { atMs: number | undefined } = { atMs: undefined };
  void promise.then(() => {
    end.atMs = clock.monotonicMs();
  });
  return end;
}

it('closes immediately when idle, and leaves no timer', async () => {
  const worker = startWorker(() => undefined);
  await settled();
  const end = endOf(worker.close());
  await settled();
  expect(end.atMs).toBe(0);
  expect(harness.timers).toBe(0);
});

it('closes immediately before start, right after start, and when called twice', async () => {
  const idle = new Worker({ store, queue: 'mail', handler: () => undefined, name: 'idle', clock });
  const [first, second] = [idle.close(), idle.close()];
  expect(first).toBe(second);
  await first;
  expect(() => idle.start()).toThrow(WorkerClosedError);
  const end = endOf(startWorker(() => undefined).close());
  await settled();
  expect(end.atMs).toBe(0);
  expect(harness.timers).toBe(0);
});

it('stops claiming but lets a running job finish, renewing its lease', async () => {
  let finish = (_result: string) => {};
  const worker = startWorker(() => new Promise((resolve) => (finish = resolve)));
  await queue.enqueue('send', null);
  await settled();
  const end = endOf(worker.close());
  await queue.enqueue('send', 'later');
  await clock.advance(4500);
  expect(end.atMs).toBeUndefined();
  finish('sent');
  await settled();
  expect(end.atMs).toBe(4500);
  expect(await harness.states()).toEqual(['completed', 'ready']);
  expect(harness.timers).toBe(0);
});

it('closes although every slot holds a handler that never finishes', async () => {
  const worker = new Worker({
    store,
    queue: 'mail',
    handler: () => new Promise(() => {}),
    name: 'full',
    clock,
    concurrency: 1,
  });
  await queue.enqueueMany([
    { name: 'send', payload: 1 },
    { name: 'send', payload: 2 },
  ]);
  worker.start();
  await settled();
  const end = endOf(worker.close({ graceMs: 1000 }));
  await clock.advance(1500);
  expect(end.atMs).toBe(1500);
  expect(await harness.states()).toEqual(['ready', 'ready']);
  expect(harness.timers).toBe(0);
});

it('fails a job that throws while the worker drains', async () => {
  let fail = (_error: Error) => {};
  const worker = startWorker(() => new Promise((_, reject) => (fail = reject)));
  await queue.enqueue('send', null);
  await settled();
  const closed = worker.close();
  fail(new Error('no route'));
  await closed;
  expect(await harness.job(0)).toMatchObject({ state: 'scheduled', attempts: 1 });
});

it('aborts the signal after the grace period, and releases the job without counting the attempt', async () => {
  const reasons: unknown[] = [];
  const worker = startWorker(async (_, { signal }) => {
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    reasons.push(signal.reason);
    signal.throwIfAborted();
  });
  await queue.enqueue('send', null);
  await settled();
  const end = endOf(worker.close());
  await clock.advance(4999);
  expect(reasons).toEqual([]);
  await clock.advance(1);
  expect(reasons).toEqual([expect.any(JobAbortedError)]);
  expect(reasons).toEqual([expect.objectContaining({ reason: 'shutdown' })]);
  expect(end.atMs).toBe(5000);
  expect(await harness.job(0)).toMatchObject({ state: 'ready', attempts: 0 });
  expect(released).toEqual([await harness.id(0)]);
});

it('keeps the first abort reason when the lease is lost afterwards', async () => {
  let signal: AbortSignal | undefined;
  const worker = startWorker((_, context) => {
    signal = context.signal;
    return new Promise(() => {});
  });
  await queue.enqueue('send', null);
  await settled();
  const closed = worker.close({ graceMs: 1900 });
  await clock.advance(1950);
  await harness.endLeases('ready');
  await clock.advance(550);
  await closed;
  expect(signal?.reason).toMatchObject({ reason: 'shutdown' });
  expect(released).toEqual([]);
});

it('stores the result of a handler that returns after the abort, with discardAbortedResults: false', async () => {
  const worker = startWorker(
    async (_, { signal }) => {
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
      return 'half';
    },
    { discardAbortedResults: false },
  );
  await queue.enqueue('send', null);
  await settled();
  const end = endOf(worker.close());
  await clock.advance(5000);
  expect(end.atMs).toBe(5000);
  expect(await harness.job(0)).toMatchObject({ state: 'completed', result: '"half"' });
});

it('releases the job of a handler that ignores the abort, and discards its late result', async () => {
  let finish = (_result: string) => {};
  const worker = startWorker(() => new Promise((resolve) => (finish = resolve)));
  await queue.enqueue('send', null);
  await settled();
  const end = endOf(worker.close());
  await clock.advance(5500);
  expect(end.atMs).toBe(5500);
  expect(await harness.job(0)).toMatchObject({ state: 'ready', attempts: 0 });
  finish('too late');
  await settled();
  expect(harness.batchSizes('ack')).toEqual([]);
  expect(harness.timers).toBe(0);
});

it('releases jobs that a claim returns after close', async () => {
  const claims = harness.hold('claim');
  harness.override('claim', (proceed, { signal: _, ...request }) => proceed(request));
  const worker = startWorker(() => 'must not run');
  await queue.enqueue('send', null);
  const end = endOf(worker.close());
  claims.release();
  await settled();
  expect(end.atMs).toBe(0);
  expect(await harness.job(0)).toMatchObject({ state: 'ready', attempts: 0 });
  expect(released).toEqual([await harness.id(0)]);
});

it.each(['claim', 'ack', 'release'] as const)('closes in bounded time although %s hangs', async (hung) => {
  const worker = startWorker(() => (hung === 'release' ? new Promise(() => {}) : 'done'));
  worker.on('error', () => {});
  await queue.enqueue('send', null);
  harness.hold(hung);
  await settled();
  const end = endOf(worker.close());
  await clock.advance(60_000);
  expect(end.atMs).toBeLessThanOrEqual(7500);
  expect(harness.timers).toBe(0);
  // A job with a pending ack must not also be released.
  expect(harness.batchSizes('release')).toEqual(hung === 'release' ? [1] : []);
});

it.each(['claim', 'ack'] as const)('stops retrying %s when the store keeps failing', async (failing) => {
  expectWarnings('has failed 3 times in a row: The disk is gone.');
  const errors: unknown[] = [];
  await queue.enqueue('send', null);
  harness.fail(failing, new StoreFailedError('unknown', 'The disk is gone.'));
  const worker = startWorker(() => 'done');
  worker.on('error', ({ error }) => errors.push(error));
  await clock.advance(950);
  const end = endOf(worker.close({ graceMs: 0 }));
  await clock.advance(2500);
  expect(end.atMs).toBeLessThanOrEqual(failing === 'ack' ? 3450 : 1450);
  const calls = harness.calls.length;
  expect(harness.batchSizes(failing).length).toBeLessThan(12);
  await clock.advance(60_000);
  expect(harness.calls).toHaveLength(calls);
  expect(harness.timers).toBe(0);
  const last = failing === 'ack' ? WorkerClosedError : StoreFailedError;
  expect(errors.at(-1)).toBeInstanceOf(last);
});

it('accepts a shorter grace period in close', async () => {
  const worker = startWorker(() => new Promise(() => {}));
  await queue.enqueue('send', null);
  await settled();
  const end = endOf(worker.close({ graceMs: 0 }));
  await clock.advance(500);
  expect(end.atMs).toBe(500);
  expect(await harness.job(0)).toMatchObject({ state: 'ready', attempts: 0 });
});

it('clears the timeout of a handler that ignores the abort, and discards its late result', async () => {
  let finish = () => {};
  const worker = startWorker(() => new Promise<void>((resolve) => (finish = resolve)));
  await queue.enqueue('send', null, { timeoutMs: 6 * 3_600_000 });
  await settled();
  const end = endOf(worker.close({ graceMs: 0 }));
  await clock.advance(5000);
  expect(end.atMs).toBeLessThan(5000);
  expect(harness.timers).toBe(0);
  expect(released).toHaveLength(1);
  finish();
  await settled();
  expect((await store.queues())[0]?.counts).toMatchObject({ ready: 1, completed: 0 });
});

it.each([
  ['ack', { state: 'completed' }],
  ['release', { state: 'ready', attempts: 0 }],
] as const)('waits for a slow %s of handlers that have finished', async (slow, job) => {
  const worker = startWorker(async ({ payload }, context) => {
    await new Promise<void>((resolve) => clock.setTimer(Number(payload), resolve));
    if (slow === 'release') context.signal.throwIfAborted();
  });
  for (const workMs of [100, 200, 300]) await queue.enqueue('send', workMs);
  await settled();
  harness.delay(slow, 600, clock);
  const end = endOf(worker.close({ graceMs: 0 }));
  await clock.advance(2000);
  expect(await harness.jobs()).toMatchObject([job, job, job]);
  expect(end.atMs).toBe(1300);
  expect(harness.timers).toBe(0);
});
