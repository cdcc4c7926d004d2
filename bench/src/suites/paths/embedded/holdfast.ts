import { join } from 'node:path';
import { type LogStore, openLogStore, Queue, startHistory, startWorker } from '@holdfast/core';
import type { Order } from '../../../load/order.js';
import type { Peer } from '../../../load/peer.js';
import type { PeerName } from './cases.js';

const WATCHERS = 1000;
/** Most applications set defaults, so their cost is included. */
const DEFAULTS = { maxAttempts: 8, backoff: { kind: 'fixed', baseMs: 1000 } } as const;

/** Uses `Queue` and `Worker` over the log store, as an application would. */
export async function openHoldfast(directory: string, name: PeerName): Promise<Peer> {
  const store = await openLogStore({ directory: join(directory, 'log') });
  const history = name === 'holdfast-history' ? startHistory({ store }) : undefined;
  const queue = new Queue<Record<string, Order>>('orders', { store, defaults: DEFAULTS });
  if (name === 'holdfast-watched') await watchRunningJobs(store);
  return {
    // Not `async`: an extra promise would be a cost that the other peers do not have.
    enqueue: (order) => queue.enqueue('place', order),
    enqueueMany: (orders) => queue.enqueueMany(orders.map((payload) => ({ name: 'place', payload }))),
    work: (concurrency, handler) =>
      startWorker<Record<string, Order>>({
        store,
        queue: 'orders',
        concurrency,
        handler: ({ payload }) => handler(payload as Order),
      }),
    async close() {
      await history?.close();
      await store.close();
    },
  };
}

/** Running jobs cost a watcher the most. The watches end when the store closes. */
async function watchRunningJobs(store: LogStore): Promise<void> {
  const queue = new Queue('exports', { store });
  await queue.enqueueMany(Array(WATCHERS).fill({ name: 'export', payload: null }));
  for (const { id } of await store.claim({
    queues: [queue.name],
    limit: WATCHERS,
    leaseMs: 3_600_000,
    worker: 'idle',
  })) {
    const updates = queue.watch(id)[Symbol.asyncIterator]();
    await updates.next();
    updates.next().catch(() => {});
  }
}
