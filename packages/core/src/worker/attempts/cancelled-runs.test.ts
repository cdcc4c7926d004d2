import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { Queue } from '../../producer/queue.js';
import type { Handler, JobContext } from '../handlers/handler.js';
import { Worker } from '../worker.js';
import type { WorkerOptions } from '../worker-options.js';
import { cancelledRunsOf } from './cancelled-runs.js';

const BY = { actor: 'olga' };

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('mail', { store });
});

function startWorker(handler: Handler, options: Partial<WorkerOptions> = {}): Worker {
  return new Worker({ store, queue: 'mail', name: 'tester', clock, graceMs: 0, handler, ...options }).start();
}

async function end(worker: Worker): Promise<void> {
  const closed = worker.close();
  await clock.advance(3000);
  await closed;
}

/** Starts a job and cancels it. `run` lets the test finish its handler. */
async function cancelledJob(options: Partial<WorkerOptions> = {}) {
  const run: { context?: JobContext; resolve: (value?: unknown) => void; reject: (reason: unknown) => void } = {
    resolve: () => {},
    reject: () => {},
  };
  const worker = startWorker((_, context) => {
    run.context = context;
    return new Promise((resolve, reject) => Object.assign(run, { resolve, reject }));
  }, options);
  const { id } = await queue.enqueue('send', 1);
  await settled();
  await queue.cancel([id], BY);
  await settled();
  const known = () => cancelledRunsOf(store).of(id);
  return { run, worker, known };
}

describe('the handler of a cancelled job', () => {
  it('is tracked while it runs and when it stops on its signal', async () => {
    const heardAtMs = clock.now();
    const { run, worker, known } = await cancelledJob();
    await clock.advance(400);
    expect(known()).toEqual({ attempt: 1, heardAtMs });
    run.reject(run.context?.signal.reason);
    await settled();
    expect(known()).toEqual({ attempt: 1, heardAtMs, endedAtMs: heardAtMs + 400, ended: 'stopped' });
    await end(worker);
  });

  it('is recorded as returned or failed', async () => {
    const returned = await cancelledJob();
    returned.run.resolve({ sent: true });
    await settled();
    expect(returned.known()).toMatchObject({ ended: 'returned' });
    expect(returned.known()).not.toHaveProperty('error');
    await end(returned.worker);
    const failed = await cancelledJob();
    failed.run.reject(new TypeError('no mailbox'));
    await settled();
    expect(failed.known()).toMatchObject({ ended: 'failed', error: { class: 'TypeError', message: 'no mailbox' } });
    await end(failed.worker);
  });

  it('is still tracked after its attempt has timed out', async () => {
    const { run, worker, known } = await cancelledJob({ timeoutMs: 5000 });
    await clock.advance(6000);
    expect(known()).not.toHaveProperty('ended');
    run.resolve();
    await settled();
    expect(known()).toMatchObject({ ended: 'returned' });
    await end(worker);
  });

  it('is tracked when it cancels its own job before its first await', async () => {
    const heardAtMs = clock.now();
    const worker = startWorker(({ id }) => {
      void store.cancel({ ids: [id] }, BY);
    });
    const { id } = await queue.enqueue('send', 1);
    await settled();
    const known = { attempt: 1, heardAtMs, endedAtMs: heardAtMs, ended: 'returned' };
    expect(cancelledRunsOf(store).of(id)).toEqual(known);
    await end(worker);
  });

  it('has no abort time if it finished before the worker learned of the cancellation', async () => {
    Object.assign(store, { onLeasesCancelled: () => () => {} });
    const { run, worker, known } = await cancelledJob();
    expect(known()).toBeUndefined();
    run.resolve();
    await settled();
    expect(known()).toEqual({ attempt: 1, endedAtMs: clock.now(), ended: 'returned' });
    await end(worker);
  });

  it('has no record if it never ran', async () => {
    const { id } = await queue.enqueue('send', 1, { delayMs: 1000 });
    await queue.cancel([id], BY);
    expect(cancelledRunsOf(store).of(id)).toBeUndefined();
  });

  it('is reported only by an open worker that started before the attempt', async () => {
    const knows = (startedAtMs: number, worker = 'tester') =>
      cancelledRunsOf(store).knows({ worker, startedAtMs, endedAtMs: startedAtMs + 500 });
    const beforeMs = clock.now();
    expect(knows(beforeMs)).toBe(false);
    await clock.advance(1000);
    const [first, second] = [startWorker(() => undefined), startWorker(() => undefined)];
    expect(knows(beforeMs)).toBe(false);
    expect(knows(clock.now())).toBe(true);
    expect(knows(clock.now(), 'elsewhere')).toBe(false);
    await end(first);
    expect(knows(clock.now())).toBe(true);
    await end(second);
    expect(knows(clock.now())).toBe(false);
  });

  it('is remembered if it is among the last 1,000 that finished', async () => {
    const stops: Handler = (_, { signal }) =>
      new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
    const worker = startWorker(stops, { concurrency: 501 });
    const ids: string[] = [];
    for (let round = 0; round < 2; round++) {
      const jobs = Array.from({ length: 501 }, () => ({ name: 'send', payload: round }));
      const enqueued = (await queue.enqueueMany(jobs)).map(({ id }) => id);
      await settled();
      await store.cancel({ ids: enqueued }, BY);
      await settled();
      ids.push(...enqueued);
    }
    const known = ids.filter((id) => cancelledRunsOf(store).of(id)?.ended === 'stopped');
    expect(known).toEqual(ids.slice(2));
    // Evicted attempts are no longer known.
    const attempt = { worker: worker.name, startedAtMs: clock.now() };
    expect(cancelledRunsOf(store).knows({ ...attempt, endedAtMs: clock.now() })).toBe(false);
    expect(cancelledRunsOf(store).knows({ ...attempt, endedAtMs: clock.now() + 1 })).toBe(true);
    await end(worker);
  });
});
