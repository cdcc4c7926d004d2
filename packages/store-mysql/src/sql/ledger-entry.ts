import type { JobState } from '@holdfast/contract';
import { COUNTS, type Count, isSuspended, type SuspensionColumns, THROUGHPUT_STEP_MS } from '@holdfast/sql-store';
import { insertRows } from './inserts.js';
import type { Moment, StatementContext } from './statement-context.js';
import { type GroupedJob, wakeGroups } from './wakeups.js';

interface CountedJob extends SuspensionColumns, GroupedJob {
  readonly attempts: number;
}

/** Accumulates the changes that one call makes to the counters of each queue, and the groups that it wakes. */
export class LedgerEntry {
  readonly #queues = new Map<number, Map<Count, number>>();
  readonly #grouped: GroupedJob[] = [];

  add(queueId: number, count: Count, by = 1): void {
    const counts = this.#queues.getOrInsertComputed(queueId, () => new Map<Count, number>());
    counts.set(count, (counts.get(count) ?? 0) + by);
  }

  /** Counts a job in its state, and a scheduled one also as retrying or suspended. Wakes the job's group. */
  addJob(job: CountedJob, state: JobState, by = 1): void {
    this.add(job.queue_id, state, by);
    if (job.group_key !== null) this.#grouped.push(job);
    if (state !== 'scheduled') return;
    if (job.attempts > 0) this.add(job.queue_id, 'retrying', by);
    if (isSuspended(job)) this.add(job.queue_id, 'suspended', by);
  }

  /** Appends one ledger row per queue, and one wake-up per group. */
  async write(db: StatementContext, { atMs }: Pick<Moment, 'atMs'>): Promise<void> {
    const step = Math.floor(atMs / THROUGHPUT_STEP_MS);
    const queues = [...this.#queues];
    // A call changes few of the counters, and the columns of the others default to 0.
    const changed = COUNTS.filter((count) => queues.some(([, counts]) => counts.has(count)));
    const rows = queues.map(([queue_id, counts]) => ({
      queue_id,
      step,
      ...Object.fromEntries(changed.map((count) => [count, counts.get(count) ?? 0])),
    }));
    await insertRows(db, 'hf.ledger', rows);
    await wakeGroups(db, this.#grouped);
  }
}
