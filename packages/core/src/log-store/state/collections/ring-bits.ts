import { invariant } from '../../../runtime/invariant.js';

const WORD_BITS = 32;

/** A circular bit set. The number of positions must be a power of two. */
export class RingBits {
  readonly #words: Uint32Array;
  readonly #places: number;

  constructor(places: number) {
    invariant(
      places >= WORD_BITS && Math.log2(places) % 1 === 0,
      'the size of a circular bit set is a power of two and at least 32',
    );
    this.#places = places;
    this.#words = new Uint32Array(places / WORD_BITS);
  }

  set(place: number): void {
    this.#words[place >>> 5]! |= 1 << (place & 31);
  }

  clear(place: number): void {
    this.#words[place >>> 5]! &= ~(1 << (place & 31));
  }

  /**
   * The distance from `place` to the next set bit, wrapping around: 1 to `places` - 1. Returns 0 if no other bit is
   * set.
   */
  stepsToNext(place: number): number {
    const words = this.#words;
    const mask = this.#places - 1;
    for (let steps = 1; steps < this.#places;) {
      const at = (place + steps) & mask;
      const ahead = words[at >>> 5]! >>> (at & 31);
      if (ahead !== 0) {
        const found = steps + (31 - Math.clz32(ahead & -ahead));
        return found < this.#places ? found : 0;
      }
      steps += WORD_BITS - (at & 31);
    }
    return 0;
  }
}
