const BYTES_MAX = 1024;

/** Bytes that are looked for again and again, eight at a time: doubles are the widest that V8 compares at once. */
export class BytePattern {
  readonly #doubles = new Float64Array(BYTES_MAX / 8);
  /** The last eight bytes, which may overlap those before, stand behind so many others. */
  #count = 0;
  #lastAt = 0;

  /** @returns false for bytes that cannot be looked for. Equal doubles have equal bits but for the two zeros, and NaN equals nothing. */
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

  /** Only after a `take` that answered true. */
  isAt(view: DataView, from: number): boolean {
    const doubles = this.#doubles;
    const count = this.#count;
    for (let index = 0; index < count; index++) {
      if (view.getFloat64(from + 8 * index, true) !== doubles[index]) return false;
    }
    return view.getFloat64(from + this.#lastAt, true) === doubles[count];
  }
}
