import type { JobStore } from '@holdfast/contract';
import { expect, vi } from 'vitest';

const QUEUES = ['a', 'b', 'c', 'd'];

/** Enqueues, claims and completes jobs on several connections, without a pause. */
export class Traffic {
  readonly enqueued: string[] = [];
  readonly completed: string[] = [];
  readonly errors: unknown[] = [];
  readonly #loops: Promise<unknown>;
  #isStopping = false;

  constructor(store: JobStore) {
    this.#loops = Promise.all(QUEUES.map((queue) => this.#run(store, queue).catch((error) => this.errors.push(error))));
  }

  /** Waits until this many more jobs have completed, or a call has failed. */
  async completes(count: number): Promise<void> {
    const target = this.completed.length + count;
    await vi.waitUntil(() => this.completed.length >= target || this.errors.length > 0, 60_000);
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await this.#loops;
  }

  async #run(store: JobStore, queue: string): Promise<void> {
    for (let round = 0; !this.#isStopping; round++) {
      // An enqueue with a key uses other statements, which lock the tables in another order.
      const dedupe = round % 2 === 0 ? {} : { dedupe: { key: String(round) } };
      const [job] = await store.enqueue([{ queue, name: 'send', payload: '{}', ...dedupe }]);
      this.enqueued.push(job!.id);
      const leases = await store.claim({ queues: [queue], limit: 1, leaseMs: 60_000, waitMs: 30_000, worker: queue });
      expect(await store.ack(leases.map(({ id, token }) => ({ id, token })))).toEqual(['ok']);
      this.completed.push(leases[0]!.id);
    }
  }
}
