import { BitColumn } from '../collections/bit-column.js';
import type { Mark } from '../records/mark-record.js';

/** The marks of the unfinished or dead jobs that have done part of their work. See `JobMark`. */
export class Marks {
  readonly #isMarked = new BitColumn();
  readonly #isWaiting = new BitColumn();

  get count(): number {
    return this.#isMarked.count;
  }

  has(slot: number): boolean {
    return this.#isMarked.has(slot);
  }

  at(slot: number): Mark | undefined {
    if (!this.has(slot)) return undefined;
    return this.#isWaiting.has(slot) ? 'waiting' : 'working';
  }

  set(slot: number, mark: Mark | undefined): void {
    this.#isMarked.set(slot, mark !== undefined);
    this.#isWaiting.set(slot, mark === 'waiting');
  }
}
