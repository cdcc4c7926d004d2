import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { Queue } from '../../producer/queue.js';
import type { JobContext } from '../handlers/handler.js';
import { Worker } from '../worker.js';

const BY = { actor: 'olga' };

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;
let contexts: JobContext[];
let reported: unknown[];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('mail', { store });
  contexts = [];
  reported = [];
});

function startWorker(): Worker {
  const worker = new Worker({
    ...{ store, queue: 'mail', name: 'tester', clock, graceMs: 0 },
    handler: (_, context) => {
      contexts.push(context);
      return new Promise((_resolve, reject) => {
        context.signal.addEventListener('abort', () => reject(context.signal.reason));
      });
    },
  });
  for (const name of ['cancelled', 'leaseLost', 'stale'] as const) {
    worker.on(name, ({ job }) => reported.push([name, job.id]));
  }
  return worker.start();
}

async function end(worker: Worker): Promise<void> {
  const closed = worker.close();
  await clock.advance(1000);
  await closed;
}

describe('cancellation', () => {
  it('immediately aborts the handlers of the cancelled jobs, and no others', async () => {
    const jobs = await queue.enqueueMany([1, 2, 3].map((payload) => ({ name: 'send', payload })));
    const worker = startWorker();
    const other = startWorker();
    await settled();
    await queue.cancel([jobs[0]!.id, jobs[2]!.id], BY);
    await settled();
    expect(contexts.map(({ signal }) => signal.reason?.reason)).toEqual(['cancelled', undefined, 'cancelled']);
    expect(reported).toEqual([
      ['cancelled', jobs[0]!.id],
      ['cancelled', jobs[2]!.id],
    ]);
    expect(await queue.counts()).toMatchObject({ leased: 1, cancelled: 2 });
    await end(worker);
    await end(other);
    expect(reported).toHaveLength(2);
  });

  it('notifications stop when the worker closes', async () => {
    const listening: number[] = [0];
    const listen = store.onLeasesCancelled.bind(store);
    store.onLeasesCancelled = (listener) => {
      listening[0]!++;
      const stop = listen(listener);
      return () => {
        listening[0]!--;
        stop();
      };
    };
    const worker = startWorker();
    worker.start();
    expect(listening).toEqual([1]);
    await end(worker);
    expect(listening).toEqual([0]);
  });

  it('is noticed at the next lease renewal if the notification is lost', async () => {
    Object.assign(store, { onLeasesCancelled: () => () => {} });
    const { id } = await queue.enqueue('send', 1);
    const worker = startWorker();
    await settled();
    await queue.cancel([id], BY);
    await clock.advance(9999);
    expect(contexts[0]?.signal.aborted).toBe(false);
    await clock.advance(1);
    expect(contexts[0]?.signal.reason).toMatchObject({ reason: 'cancelled' });
    await end(worker);
  });
});
