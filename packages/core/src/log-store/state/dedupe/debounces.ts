import { SparseColumn } from '../collections/sparse-column.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';
import type { EnqueueFields } from '../records/enqueue-record.js';
import type { KeyTable } from './key-table.js';

type Columns = Pick<JobColumns, 'suspensions' | 'slotsEnd' | 'id' | 'state'>;

/**
 * The state of debounced jobs. A *follower* is a suspended job that holds a dedupe key. It is resumed when no earlier
 * job holds that key.
 *
 * Resuming is not logged, because it follows from the other records. During replay, however, an earlier holder may
 * still be unknown, because compaction moved it behind its follower. Replay therefore resumes followers only at its end.
 */
export class Debounces {
  readonly #jobs: Columns;
  readonly #keys: KeyTable;
  readonly #resume: (slot: number) => void;
  /** Indexed by slot: the time plus one, or 0 for none. */
  readonly #sinceMs = new SparseColumn('doubles');
  /** The key of each debounced job by slot, for as long as the job is in the table. */
  readonly #keyTexts = new Map<number, string>();
  #isDeferred = false;

  constructor(jobs: Columns, keys: KeyTable, resume: (slot: number) => void) {
    this.#jobs = jobs;
    this.#keys = keys;
    this.#resume = resume;
  }

  /** Call for a job that is new, replaced or recreated. */
  add(slot: number, { dedupe, debounce }: EnqueueFields): void {
    if (dedupe !== undefined && debounce !== undefined) this.#keyTexts.set(slot, dedupe.key);
    else this.forget(slot);
  }

  forget(slot: number): void {
    if (this.#keyTexts.size > 0) this.#keyTexts.delete(slot);
  }

  /** The key of a debounced job, whether or not the job holds it. */
  keyOf(slot: number): string | undefined {
    return this.#keyTexts.get(slot);
  }

  /** Gives a retried job its key again, if it is debounced. */
  retakeKey(slot: number, queue: string): void {
    const key = this.#keyTexts.get(slot);
    if (key !== undefined)
      this.#keys.take(slot, { id: this.#jobs.id[slot]!, enqueuedAtMs: 0, dedupe: { key, forMs: 0 } }, queue);
  }

  /** Returns a test for whether a newer debounced job has had a job's key, valid until the table changes. */
  supersededTest(queueOf: (slot: number) => string, ignoresCompleted = false): (slot: number) => boolean {
    const { id, state } = this.#jobs;
    const nameOf = (slot: number): string => `${queueOf(slot)}\0${this.#keyTexts.get(slot)}`;
    const newestIds = new Map<string, number>();
    return (slot) => {
      for (const other of newestIds.size === 0 ? this.#keyTexts.keys() : []) {
        const name = nameOf(other);
        if (ignoresCompleted && state[other] === STATE.completed) continue;
        if (state[other] !== STATE.cancelled) newestIds.set(name, Math.max(id[other]!, newestIds.get(name) ?? 0));
      }
      return newestIds.get(nameOf(slot)) !== id[slot];
    };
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
