import { LruMap } from '../../../runtime/lru-map.js';
import { SparseColumn } from '../collections/sparse-column.js';

const PLANS_MAX = 10_000;

/**
 * Records which jobs have changed since each recent plan of this engine. The log cannot show that exactly, because
 * becoming due writes no record and compaction rewrites unchanged jobs. Uses no memory until the first plan.
 */
export class PlanTracker {
  /** Plans are numbered from 1, and keyed by their `asOf`. */
  readonly #numbers = new LruMap<string, number>(PLANS_MAX);
  /** Indexed by slot: the number of the last plan before the job's last change. */
  readonly #changedAfter = new SparseColumn('words');
  #lastNumber = 0;

  /** Plans with the same `asOf` share the earlier number, so that neither selects a job that it did not count. */
  add(asOf: string): void {
    if (this.#numbers.get(asOf) === undefined) this.#numbers.set(asOf, ++this.#lastNumber, 1);
  }

  jobChanged(slot: number): void {
    this.#changedAfter.set(slot, this.#lastNumber);
  }

  /** Returns `undefined` for an unknown plan. */
  unchangedSince(asOf: string): ((slot: number) => boolean) | undefined {
    const number = this.#numbers.get(asOf);
    return number === undefined ? undefined : (slot) => this.#changedAfter.at(slot) < number;
  }
}
