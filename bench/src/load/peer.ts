import type { Order } from './order.js';

/** The operations that benchmarks use. An enqueue resolves when its jobs are durable. */
export interface Peer {
  enqueue(order: Order): Promise<unknown>;
  enqueueMany(orders: readonly Order[]): Promise<unknown>;
  /** Starts a worker that runs at most `concurrency` jobs at a time. */
  work(concurrency: number, handler: (order: Order) => Promise<void>): PeerWorker;
  close(): Promise<void>;
}

export interface PeerWorker {
  /** Resolves when every handled job has been settled in the store. */
  close(): Promise<void>;
}
