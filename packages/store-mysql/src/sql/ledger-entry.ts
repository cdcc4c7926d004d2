import { COUNTS, type Count, THROUGHPUT_STEP_MS } from '@holdfast/sql-store';
import { insertRows } from './inserts.js';
import type { Moment, StepContext } from './step-context.js';

/** Accumulates the changes that one call makes to the counters of each queue. */
export class LedgerEntry {
  readonly #queues = new Map<number, Map<Count, number>>();

  add(queueId: number, count: Count, by = 1): void {
    const counts = this.#queues.get(queueId) ?? new Map<Count, number>();
    this.#queues.set(queueId, counts);
    counts.set(count, (counts.get(count) ?? 0) + by);
  }

  /** Appends one ledger row per queue. */
  async write(db: StepContext, { atMs }: Moment): Promise<void> {
    const step = Math.floor(atMs / THROUGHPUT_STEP_MS);
    const rows = [...this.#queues].map(([queue_id, counts]) => ({
      queue_id,
      step,
      ...Object.fromEntries(COUNTS.map((count) => [count, counts.get(count) ?? 0])),
    }));
    await insertRows(db, 'hf.ledger', rows);
  }
}
