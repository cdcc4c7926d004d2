const INITIAL_LENGTH = 64;

/**
 * Collects numbers in a typed array that is reused from batch to batch. Growing a new array for each batch would copy
 * it several times and create garbage.
 */
abstract class NumberColumn<Values extends Float64Array<ArrayBuffer> | Uint32Array<ArrayBuffer>> {
  #values: Values;
  #count = 0;

  constructor(first: Values) {
    this.#values = first;
  }

  get count(): number {
    return this.#count;
  }

  at(place: number): number {
    return this.#values[place]!;
  }

  push(value: number): void {
    if (this.#count === this.#values.length) {
      const grown = this.make(this.#count * 2);
      grown.set(this.#values);
      this.#values = grown;
    }
    this.#values[this.#count++] = value;
  }

  /** Discards the numbers from `count` on, if there are any. */
  truncate(count: number): void {
    this.#count = Math.min(this.#count, count);
  }

  /** Returns a copy of the numbers and resets the column. */
  take(): Values {
    const taken = this.#values.slice(0, this.#count) as Values;
    this.#count = 0;
    return taken;
  }

  protected abstract make(places: number): Values;
}

export class Float64Column extends NumberColumn<Float64Array<ArrayBuffer>> {
  constructor() {
    super(new Float64Array(INITIAL_LENGTH));
  }

  protected make(places: number): Float64Array<ArrayBuffer> {
    return new Float64Array(places);
  }
}

/** Unsigned 32-bit integers. */
export class Uint32Column extends NumberColumn<Uint32Array<ArrayBuffer>> {
  constructor() {
    super(new Uint32Array(INITIAL_LENGTH));
  }

  protected make(places: number): Uint32Array<ArrayBuffer> {
    return new Uint32Array(places);
  }
}

/** A column for values that few items have. It stores nothing until one does. */
export class SparseColumn {
  readonly #values = new Float64Column();

  /** Sets the value of the item at `place`. Earlier items without a value get NaN. */
  put(place: number, value: number | undefined): void {
    if (value === undefined) return;
    while (this.#values.count < place) this.#values.push(Number.NaN);
    this.#values.push(value);
  }

  truncate(count: number): void {
    this.#values.truncate(count);
  }

  /** Returns one number for each of `count` items, or `undefined` if none has a value. Resets the column. */
  take(count: number): Float64Array<ArrayBuffer> | undefined {
    if (this.#values.count === 0) return undefined;
    while (this.#values.count < count) this.#values.push(Number.NaN);
    return this.#values.take();
  }
}
