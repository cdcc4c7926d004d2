import type { JobStore } from '@holdfast/contract';
import { Flows, Limits, Queue, startWorker } from '@holdfast/core';
import { drainAll, enqueueInFlight } from '../../load/measure.js';
import { makeOrder, type Order } from '../../load/order.js';
import type { Peer } from '../../load/peer.js';
import { JOB_NAME, QUEUE } from '../../peers/compared-queue.js';
import { numberOf } from '../../peers/tally.js';
import { timed } from '../../runner/rounds.js';
import { openTemporaryStore, type StoreLocation } from '../../runner/temporary-store.js';

const CONCURRENCY = 100;
const JOBS_PER_GROUP = 2;
export const JOBS_PER_FLOW = 4;

const BACKLOGS = {
  plain: (_store, queue, jobs) => enqueueInFlight({ enqueue: (order) => queue.enqueue(JOB_NAME, order) }, jobs),
  async groups(store, queue, jobs) {
    await new Limits(store).declare({ queues: { [QUEUE]: { groups: { concurrency: 1 } } } });
    const groupOf = (order: Order) => `tenant-${numberOf(order) % (jobs / JOBS_PER_GROUP)}`;
    await enqueueInFlight({ enqueue: (order) => queue.enqueue(JOB_NAME, order, { group: groupOf(order) }) }, jobs);
  },
  flows(store, queue, jobs) {
    const flows = new Flows({ store });
    const leaf = () => queue.draft(JOB_NAME, makeOrder(0));
    const root = () => queue.draft(JOB_NAME, makeOrder(0), { after: ['a', 'b', 'c'] });
    const enqueue = () => flows.enqueue({ a: leaf(), b: leaf(), c: leaf(), root: root() });
    return enqueueInFlight({ enqueue }, jobs / JOBS_PER_FLOW, CONCURRENCY);
  },
} satisfies Record<string, (store: JobStore, queue: Queue, jobs: number) => Promise<void>>;

export type Backlog = keyof typeof BACKLOGS;

/** Fills a new store, and returns the jobs per second of a worker that claims by name, as a Nest processor does. */
export async function drainRate(location: StoreLocation, backlog: Backlog, jobs: number): Promise<number> {
  const { store, analyze, drop } = await openTemporaryStore(location);
  try {
    await BACKLOGS[backlog](store, new Queue(QUEUE, { store }), jobs);
    await analyze();
    const work: Peer['work'] = (concurrency, handle) =>
      startWorker({
        store,
        queue: QUEUE,
        concurrency,
        handlers: { [JOB_NAME]: (job) => handle(job.payload as Order) },
      });
    return (jobs * 1000) / (await timed(() => drainAll({ work }, jobs, CONCURRENCY)));
  } finally {
    await store.close();
    await drop();
  }
}
