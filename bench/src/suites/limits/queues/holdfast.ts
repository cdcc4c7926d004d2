import type { JobStore, Rate } from '@holdfast/contract';
import { Limits, Queue, startWorker, type Worker } from '@holdfast/core';
import { openTemporaryStore, type StoreLocation } from '../../../runner/temporary-store.js';
import { type GroupedQueue, JOB_NAME, QUEUE, type Rules } from '../limited-queue.js';

export interface HoldfastRules extends Rules {
  /** For each group, instead of `concurrency`. */
  readonly groupRate?: Rate;
}

export interface HoldfastQueue extends GroupedQueue {
  readonly store: JobStore;
}

/** With a list of names, as a Nest worker claims. */
const CLAIM = { queues: [QUEUE], names: [JOB_NAME], leaseMs: 3_600_000, worker: 'bench' };

export async function openHoldfast(location: StoreLocation, rules: HoldfastRules): Promise<HoldfastQueue> {
  const { store, analyze, drop } = await openTemporaryStore(location);
  return { ...(await limitedQueueIn(store, rules, drop)), analyze };
}

/** @param afterClose runs when the store has been closed */
export async function limitedQueueIn(
  store: JobStore,
  { rate, concurrency, groupRate }: HoldfastRules,
  afterClose: () => Promise<void> = async () => {},
): Promise<Omit<HoldfastQueue, 'analyze'>> {
  const groups = groupRate ? { rate: groupRate } : concurrency === undefined ? undefined : { concurrency };
  const limits = { limits: rate && { rate }, groups };
  await new Limits(store).declare({ queues: { [QUEUE]: limits } });
  const queue = new Queue(QUEUE, { store });
  const workers: Worker[] = [];
  return {
    store,
    async add(groups) {
      await queue.enqueueMany(groups.map((group) => ({ name: JOB_NAME, payload: {}, ...(group && { group }) })));
    },
    work(slots, handler) {
      workers.push(startWorker({ store, queue: QUEUE, concurrency: slots, handlers: { [JOB_NAME]: handler } }));
    },
    async claim(limit) {
      const jobs = await store.claim({ ...CLAIM, limit });
      return { jobs: jobs.length, complete: () => store.ack(jobs) };
    },
    async close() {
      await Promise.all(workers.map((worker) => worker.close()));
      await store.close();
      await afterClose();
    },
  };
}
