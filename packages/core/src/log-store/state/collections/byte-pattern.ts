const BYTES_MAX = 1024;

/**
 * A byte string that is compared repeatedly, eight bytes at a time. Doubles are the widest values V8 compares at once.
 */
export class BytePattern {
  readonly #doubles = new Float64Array(BYTES_MAX / 8);
  /** Number of doubles before the last one, which holds the final eight bytes and may overlap its predecessor. */
  #count = 0;
  #lastAt = 0;

  /**
   * Sets the pattern. Equal doubles have equal bits, except that 0 equals -0 and NaN equals nothing.
   * @returns false if the length is unsupported or the bytes contain one of these values
   */
  take(view: DataView, from: number, length: number): boolean {
    if (length < 8 || length > BYTES_MAX) return false;
    this.#count = (length - 1) >>> 3;
    this.#lastAt = length - 8;
    for (let index = 0; index <= this.#count; index++) {
      const value = view.getFloat64(from + Math.min(8 * index, this.#lastAt), true);
      if (!value) return false;
      this.#doubles[index] = value;
    }
    return true;
  }

  /** Valid only after `take` returned true. */
  isAt(view: DataView, from: number): boolean {
    const doubles = this.#doubles;
    const count = this.#count;
    for (let index = 0; index < count; index++) {
      if (view.getFloat64(from + 8 * index, true) !== doubles[index]) return false;
    }
    return view.getFloat64(from + this.#lastAt, true) === doubles[count];
  }
}
