import { SparseColumn } from './sparse-column.js';

/** One bit per row. Uses no memory until a bit is set. */
export class BitColumn {
  readonly #words = new SparseColumn('words');
  #count = 0;

  /** The number of bits that are set. */
  get count(): number {
    return this.#count;
  }

  has(row: number): boolean {
    return this.#count > 0 && (this.#words.at(row >>> 5) & (1 << (row & 31))) !== 0;
  }

  set(row: number, isSet: boolean): void {
    if (this.has(row) === isSet) return;
    this.#count += isSet ? 1 : -1;
    this.#words.set(row >>> 5, (this.#words.at(row >>> 5) ^ (1 << (row & 31))) >>> 0);
  }
}
