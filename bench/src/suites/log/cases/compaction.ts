import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { type LogStore, openLogStore, Queue, startWorker } from '@holdfast/core';
import { latencyPercentiles } from '../../../load/measure.js';
import { makeOrder, type Order } from '../../../load/order.js';
import type { BenchCase } from '../bench-case.js';
import { own } from '../targets.js';

const PER_CALL = 1000;
const SAMPLES_MAX = 40_000;
const SAMPLES_MIN = 500;
/** Compaction is repeated, up to this many times, until there are enough samples. */
const COMPACTIONS_MAX = 10;
const GROUP_SIZE = 20;

type Orders = Queue<Record<string, Order>>;

/** Completes two thirds of the jobs, so that every segment is compacted, and measures single enqueues meanwhile. */
export const compaction: BenchCase = {
  name: 'compaction',
  title: 'enqueue, one at a time, while segments are compacted',
  peers: ['holdfast'],
  jobs: 3_000_000,
  targets: [{ title: 'during compaction: p99 / baseline p99', atMost: 2, figure: own('p99Ms', 'otherP99Ms') }],
  async run({ directory, jobs }) {
    const store = await openLogStore({ directory: join(directory, 'log') });
    const kept: Orders = new Queue('kept', { store });
    const done: Orders = new Queue('done', { store });
    const isCompacting = async () => (await store.storage()).compaction?.running === true;
    const during: number[] = [];
    for (let compaction = 0; during.length < SAMPLES_MIN; compaction++) {
      if (compaction === COMPACTIONS_MAX)
        throw new Error(`Collected only ${during.length} samples during compaction. Increase --scale.`);
      await fill(kept, done, jobs);
      await drain(store, done);
      during.push(...(await sample(kept, SAMPLES_MAX, isCompacting)));
      while (await isCompacting()) await pause(100);
    }
    const without = latencyPercentiles(await sample(kept, during.length, async () => true));
    await store.close();
    return { ...latencyPercentiles(during), otherP50Ms: without.p50Ms, otherP99Ms: without.p99Ms };
  },
};

/** Interleaves the jobs that stay (one third) with the jobs that will be completed. */
async function fill(kept: Orders, done: Orders, jobs: number): Promise<void> {
  for (let number = 0; number < jobs; number += PER_CALL) {
    const batch = Array.from({ length: PER_CALL }, (_, index) => ({ name: 'p', payload: makeOrder(number + index) }));
    await (number % (3 * PER_CALL) === 0 ? kept : done).enqueueMany(batch);
  }
}

/** Samples enqueue latency in groups. A group is discarded if the condition no longer holds after it. */
async function sample(queue: Orders, count: number, shouldContinue: () => Promise<boolean>): Promise<number[]> {
  const latenciesMs: number[] = [];
  while (latenciesMs.length < count) {
    const some: number[] = [];
    for (let number = 0; number < GROUP_SIZE; number++) {
      const startMs = performance.now();
      await queue.enqueue('p', makeOrder(number));
      some.push(performance.now() - startMs);
    }
    if (!(await shouldContinue())) break;
    latenciesMs.push(...some);
  }
  return latenciesMs;
}

async function drain(store: LogStore, queue: Orders): Promise<void> {
  const worker = startWorker({ store, queue: queue.name, concurrency: 100, handler: async () => {} });
  for (let left = 1; left > 0; await pause(20)) {
    const { ready, leased } = await queue.counts();
    left = ready + leased;
  }
  await worker.close();
}
