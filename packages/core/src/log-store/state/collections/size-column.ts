import { grownHalves } from './column-growth.js';

/** Marks a size that is stored in the overflow map. */
const WIDE = 0xffff;

/** A column of byte sizes at two bytes per row. The rare sizes of 64 KiB and more go into an overflow map. */
export class SizeColumn {
  #sizes: Uint16Array;
  readonly #wide = new Map<number, number>();

  constructor(capacity: number) {
    this.#sizes = new Uint16Array(capacity);
  }

  /** Excludes the overflow map. */
  get byteLength(): number {
    return this.#sizes.byteLength;
  }

  get wideSizes(): number {
    return this.#wide.size;
  }

  subarray(from: number, end: number): Uint16Array {
    return this.#sizes.subarray(from, end);
  }

  at(row: number): number {
    const size = this.#sizes[row]!;
    return size === WIDE ? this.#wide.get(row)! : size;
  }

  set(row: number, bytes: number): void {
    if (this.#sizes[row] === WIDE) this.#wide.delete(row);
    this.#sizes[row] = Math.min(bytes, WIDE);
    if (bytes >= WIDE) this.#wide.set(row, bytes);
  }

  /** Sets the sizes of `count` new rows without reading them first, which would cause a second page fault. */
  setNew(rows: Uint32Array, bytes: Uint32Array, count: number): void {
    const sizes = this.#sizes;
    for (let index = 0; index < count; index++) {
      const size = bytes[index]!;
      if (size < WIDE) sizes[rows[index]!] = size;
      else this.set(rows[index]!, size);
    }
  }

  grow(capacity: number): void {
    this.#sizes = grownHalves(this.#sizes, capacity);
  }
}
