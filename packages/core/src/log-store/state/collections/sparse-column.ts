import { grownCapacity, grownDoubles, grownWords } from './column-growth.js';

const FIRST_ROWS = 64;

/** A numeric column that defaults to zero and grows automatically. Rows that were never set use almost no memory. */
export class SparseColumn {
  #values: Uint32Array | Float64Array;
  /** The length of `#values`. A column that no job uses then costs one comparison, whatever its kind. */
  #rows = 0;

  constructor(kind: 'words' | 'doubles') {
    this.#values = kind === 'words' ? new Uint32Array(0) : new Float64Array(0);
  }

  at(row: number): number {
    return row < this.#rows ? this.#values[row]! : 0;
  }

  set(row: number, value: number): void {
    if (value !== 0 || row < this.#rows) this.#write(row, value);
  }

  /** A separate method, so that `set` stays small enough to be inlined everywhere. */
  #write(row: number, value: number): void {
    if (value === 0 && this.#values[row] === 0) return;
    if (row >= this.#rows) this.#grow(grownCapacity(Math.max(row, FIRST_ROWS)));
    this.#values[row] = value;
  }

  #grow(rows: number): void {
    const values = this.#values;
    this.#values = values instanceof Uint32Array ? grownWords(values, rows) : grownDoubles(values, rows);
    this.#rows = rows;
  }
}
