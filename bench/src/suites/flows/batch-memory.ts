import type { JobStore } from '@holdfast/contract';
import { Flows, Queue, startWorker } from '@holdfast/core';
import { makeOrder, type Order } from '../../load/order.js';
import { timed } from '../../runner/rounds.js';
import { type StoreLocation, withTemporaryStore } from '../../runner/temporary-store.js';
import { CONCURRENCY } from './plan.js';

const QUEUE = 'rows';
const PER_CALL = 10_000;

export interface Footprint {
  readonly ms: number;
  readonly peakBytes: number;
}

/** Stores and then drains jobs, as a batch or as plain jobs. The peak is that of the process, so call it only once. */
export function footprint(location: StoreLocation, jobs: number, isBatch: boolean): Promise<Footprint> {
  return withTemporaryStore(location, async (store) => {
    const ms = await timed(async () => {
      await (isBatch ? storeBatch : storePlain)(store, jobs);
      await drain(store, isBatch ? jobs + 1 : jobs);
    });
    return { ms, peakBytes: process.resourceUsage().maxRSS * 1024 };
  });
}

async function storeBatch(store: JobStore, jobs: number): Promise<void> {
  const queue = new Queue(QUEUE, { store });
  const batch = await new Flows({ store }).openBatch({ callback: queue.draft('report', null) });
  for (const orders of chunks(jobs)) await batch.add(orders.map((order) => queue.draft('row', order)));
  await batch.seal();
}

async function storePlain(store: JobStore, jobs: number): Promise<void> {
  const queue = new Queue(QUEUE, { store });
  for (const orders of chunks(jobs)) await queue.enqueueMany(orders.map((payload) => ({ name: 'row', payload })));
}

function* chunks(jobs: number): Generator<Order[]> {
  for (let first = 0; first < jobs; first += PER_CALL) {
    yield Array.from({ length: Math.min(PER_CALL, jobs - first) }, (_, index) => makeOrder(first + index));
  }
}

async function drain(store: JobStore, jobs: number): Promise<void> {
  let finish = () => {};
  const finished = new Promise<void>((resolve) => {
    finish = resolve;
  });
  let left = jobs;
  const handler = () => void (--left === 0 && finish());
  const worker = startWorker({ store, queue: QUEUE, concurrency: CONCURRENCY, handler });
  await finished;
  await worker.close();
}
