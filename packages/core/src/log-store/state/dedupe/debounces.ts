import { SparseColumn } from '../collections/sparse-column.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import type { KeyTable } from './key-table.js';

/**
 * The state of debounced jobs. A *follower* is a suspended job that holds a dedupe key. It is resumed when no earlier
 * job holds that key.
 *
 * Resuming is not logged, because it follows from the other records: a job that has released its key never takes it
 * again. During replay, however, an earlier holder may still be unknown, because compaction moved it behind its
 * follower. Replay therefore resumes followers only at its end.
 */
export class Debounces {
  readonly #jobs: Pick<JobColumns, 'suspensions' | 'slotsEnd'>;
  readonly #keys: KeyTable;
  readonly #resume: (slot: number) => void;
  /** Indexed by slot: the time plus one, or 0 for none. */
  readonly #sinceMs = new SparseColumn('doubles');
  #isDeferred = false;

  constructor(jobs: Pick<JobColumns, 'suspensions' | 'slotsEnd'>, keys: KeyTable, resume: (slot: number) => void) {
    this.#jobs = jobs;
    this.#keys = keys;
    this.#resume = resume;
  }

  /** The time of the first debounced call that the job stands for, until the job starts or releases its key. */
  sinceMsOf(slot: number): number | undefined {
    const stored = this.#sinceMs.at(slot);
    return stored === 0 ? undefined : stored - 1;
  }

  setSince(slot: number, sinceMs: number | undefined): void {
    this.#sinceMs.set(slot, sinceMs === undefined ? 0 : sinceMs + 1);
  }

  isFollower(slot: number): boolean {
    return this.#jobs.suspensions.has(slot) && this.#keys.takes(slot);
  }

  /** The newest earlier holder of a follower's key. NONE if the job is not a follower. */
  followedJob(slot: number): number {
    return this.isFollower(slot) ? this.#keys.holderBefore(slot) : NONE;
  }

  /** Call before a job ends or leaves its queue. Resumes the follower that waits only for this job. */
  releasingKey(slot: number): void {
    this.setSince(slot, undefined);
    if (this.#jobs.suspensions.count === 0 || this.#isDeferred) return;
    const next = this.#keys.holderAfter(slot);
    if (next !== NONE && this.isFollower(next) && this.#keys.holderBefore(slot) === NONE) this.#resume(next);
  }

  /** Keeps followers suspended until `settle`. */
  defer(): void {
    this.#isDeferred = true;
  }

  /** Resumes the followers that have nothing left to wait for. */
  settle(): void {
    this.#isDeferred = false;
    for (let slot = 0; slot < this.#jobs.slotsEnd && this.#jobs.suspensions.count > 0; slot++) {
      if (this.isFollower(slot) && this.#keys.holderBefore(slot) === NONE) this.#resume(slot);
    }
  }
}
