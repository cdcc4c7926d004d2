import { SparseColumn } from '../collections/sparse-column.js';

const SUSPENDED = -1;
/** The job was resumed and has not become due since. */
const RESUMED = -2;

/**
 * Marks the suspended jobs. A suspended job is scheduled, but does not become due until it is resumed. What it waits
 * for is the concern of whoever suspended it. Uses no memory until a job is suspended.
 */
export class Suspensions {
  /** Indexed by slot: 0, SUSPENDED, RESUMED, or the wall-clock time at which a resumed job became ready. */
  readonly #marks = new SparseColumn('doubles');
  #count = 0;

  get count(): number {
    return this.#count;
  }

  has(slot: number): boolean {
    return this.#count > 0 && this.#marks.at(slot) === SUSPENDED;
  }

  /** Also forgets that the job in this slot was resumed. */
  set(slot: number, isSuspended: boolean): void {
    if (this.has(slot)) this.#count--;
    if (isSuspended) this.#count++;
    this.#marks.set(slot, isSuspended ? SUSPENDED : 0);
  }

  /** The job must be suspended. */
  resume(slot: number): void {
    this.#count--;
    this.#marks.set(slot, RESUMED);
  }

  wasResumed(slot: number): boolean {
    const mark = this.#marks.at(slot);
    return mark === RESUMED || mark > 0;
  }

  /** Call when a job becomes due. @returns whether this is the first time since it was resumed */
  becameDue(slot: number, nowMs: number): boolean {
    if (this.#marks.at(slot) !== RESUMED) return false;
    this.#marks.set(slot, nowMs);
    return true;
  }

  /** Whether a resumed job became ready after `atMs`. Its start time does not show that, because it can be earlier. */
  becameDueAfter(slot: number, atMs: number): boolean {
    return this.#marks.at(slot) > atMs;
  }
}
