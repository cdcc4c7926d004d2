import { join } from 'node:path';
import { openLogStore, Queue, startHistory, startWorker } from '@holdfast/core';
import type { Order } from '../../../load/order.js';
import type { Peer } from '../../../load/peer.js';

/** Most applications set defaults, so their cost is included. */
const DEFAULTS = { maxAttempts: 8, backoff: { kind: 'fixed', baseMs: 1000 } } as const;

/** Uses `Queue` and `Worker` over the log store, as an application would. */
export async function openHoldfast(directory: string, withHistory: boolean): Promise<Peer> {
  const store = await openLogStore({ directory: join(directory, 'log') });
  const history = withHistory ? startHistory({ store }) : undefined;
  const queue = new Queue<Record<string, Order>>('orders', { store, defaults: DEFAULTS });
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
