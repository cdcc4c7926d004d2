import { HashIndex, type Sought } from '../collections/hash-index.js';

/** The index stores row numbers modulo this, which is far more than the rows that exist at one time. */
const ROW_NUMBERS = 2 ** 30;
const NO_ROWS: readonly number[] = [];

/** Finds the rows whose request id has a given hash. Only the id in a row's record can confirm a match. */
export class RequestIndex implements Sought {
  readonly #byHash = new HashIndex();
  #found: number[] | undefined;

  add(hash: number, row: number): void {
    this.#byHash.add(hash, (row % ROW_NUMBERS) + 1);
  }

  remove(hash: number, row: number): void {
    this.#byHash.remove(hash, (row % ROW_NUMBERS) + 1);
  }

  /**
   * @param firstRow the lowest row number in use
   * @returns the rows, newest first
   */
  rowsOf(hash: number, firstRow: number): readonly number[] {
    this.#byHash.find(hash, this);
    const found = this.#found;
    if (found === undefined) return NO_ROWS;
    this.#found = undefined;
    const rows = found.map((number) => firstRow + ((number - 1 - firstRow) & (ROW_NUMBERS - 1)));
    return rows.sort((one, other) => other - one);
  }

  /** Rejects every number, so that the search visits all of them. */
  isMatch(number: number): boolean {
    this.#found ??= [];
    this.#found.push(number);
    return false;
  }
}
