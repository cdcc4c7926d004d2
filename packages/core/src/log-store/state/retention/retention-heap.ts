import { IndexedHeap } from '../collections/indexed-heap.js';
import { NONE } from '../jobs/job-columns.js';
import type { RetentionRing } from './retention-ring.js';

/**
 * Orders retention rings by the wall-clock time of their next check. That time may be early but never late, and each
 * check sets it again, so finishing a job costs only a comparison.
 */
export class RetentionHeap extends IndexedHeap {
  readonly #rings: RetentionRing[] = [];

  /** The time of the next check. 0 means now, and Infinity means never. */
  get nextMs(): number {
    return this.size === 0 ? Number.POSITIVE_INFINITY : this.#rings[this.top]!.dueMs;
  }

  /** The ring to check first. Requires `size > 0`. */
  get first(): RetentionRing {
    return this.#rings[this.top]!;
  }

  /** Ensures that the ring is checked no later than `dueMs`. */
  watch(ring: RetentionRing, dueMs: number): void {
    if (dueMs < ring.dueMs) this.setFor(ring, dueMs);
  }

  /** Sets the time of the ring's next check. Infinity removes the ring from the heap. */
  setFor(ring: RetentionRing, dueMs: number): void {
    ring.dueMs = dueMs;
    if (ring.number === NONE) ring.number = this.#rings.push(ring) - 1;
    if (dueMs === Number.POSITIVE_INFINITY) {
      if (ring.duePosition !== NONE) this.removeAt(ring.duePosition);
      ring.duePosition = NONE;
    } else if (ring.duePosition === NONE) this.push(ring.number);
    else this.reorder(ring.duePosition);
  }

  protected override before(first: number, second: number): boolean {
    const one = this.#rings[first]!.dueMs;
    const other = this.#rings[second]!.dueMs;
    return one === other ? first < second : one < other;
  }

  protected override place(item: number, position: number): void {
    this.#rings[item]!.duePosition = position;
  }
}
