import { invariant } from '../../invariant.js';

/** In the place of a number: there is none. */
export const NO_NUMBER = 0;

/** The lowest bits of a hash choose its shard, the others its place in there. */
const SHARD_BITS = 8;
const SHARDS = 1 << SHARD_BITS;
const PLACE_SCALE = 2 ** (SHARD_BITS - 32);
/** Two words an entry: hash and number. As many as V8 keeps on its own heap, where they are cheapest to make. */
const FIRST_WORDS = 16;
const LOAD_MAX = 0.8;
const GROWTH = 1.5;
const EMPTY_SHARD = new Int32Array(2);

/** Tells numbers apart that have one hash. */
export interface Sought {
  isMatch(number: number): boolean;
}

/**
 * Numbers above zero by a hash of 32 bits each; several may have the same. With millions of them a look costs what it waits for memory, so a
 * hash lies beside its number, and an entry at its home or just behind it (linear probing: Knuth, The Art of Computer Programming, 6.4): one wait
 * a look. Each shard grows by itself, so no call waits for all entries to be moved. 10 to 15 bytes a number; room is not given back.
 */
export class HashIndex {
  readonly #shards: Int32Array[] = new Array<Int32Array>(SHARDS).fill(EMPTY_SHARD);
  readonly #counts = new Int32Array(SHARDS);

  /** @returns the first with this hash that is sought, or NO_NUMBER */
  find(hash: number, sought: Sought): number {
    const shard = this.#shards[hash & (SHARDS - 1)]!;
    for (let at = homeOf(hash, shard); ; at = after(at, shard)) {
      const number = shard[at + 1]!;
      if (number === NO_NUMBER || (shard[at] === hash && sought.isMatch(number))) return number;
    }
  }

  add(hash: number, number: number): void {
    const index = hash & (SHARDS - 1);
    if (2 * ++this.#counts[index]! > LOAD_MAX * this.#shards[index]!.length) {
      this.#shards[index] = grown(this.#shards[index]!);
    }
    put(this.#shards[index]!, hash, number);
  }

  remove(hash: number, number: number): void {
    const index = hash & (SHARDS - 1);
    const shard = this.#shards[index]!;
    let at = homeOf(hash, shard);
    for (; shard[at + 1] !== number; at = after(at, shard)) {
      invariant(shard[at + 1] !== NO_NUMBER, 'a removed number was added with its hash');
    }
    closeGap(shard, at);
    this.#counts[index]!--;
  }
}

/** Homes rise with hashes, whatever the size of a shard: so one that grows is read and written from front to back. */
function homeOf(hash: number, shard: Int32Array): number {
  return ((hash >>> SHARD_BITS) * shard.length * PLACE_SCALE) & ~1;
}

function after(at: number, shard: Int32Array): number {
  return at + 2 === shard.length ? 0 : at + 2;
}

function put(shard: Int32Array, hash: number, number: number): void {
  let at = homeOf(hash, shard);
  while (shard[at + 1] !== NO_NUMBER) at = after(at, shard);
  shard[at] = hash;
  shard[at + 1] = number;
}

function grown(old: Int32Array): Int32Array {
  // Filled, though it is zero: memory that is read before its first write faults twice.
  const shard = new Int32Array(Math.max(FIRST_WORDS, (old.length * GROWTH) & ~1)).fill(NO_NUMBER);
  for (let at = 0; at < old.length; at += 2) if (old[at + 1] !== NO_NUMBER) put(shard, old[at]!, old[at + 1]!);
  return shard;
}

/** A look ends at a gap, so each entry behind it whose way from its home leads over the gap moves there, and leaves the next one. */
function closeGap(shard: Int32Array, first: number): void {
  let gap = first;
  for (let at = after(gap, shard); shard[at + 1] !== NO_NUMBER; at = after(at, shard)) {
    if (way(homeOf(shard[at]!, shard), at, shard) < way(gap, at, shard)) continue;
    shard[gap] = shard[at]!;
    shard[gap + 1] = shard[at + 1]!;
    gap = at;
  }
  shard[gap + 1] = NO_NUMBER;
}

function way(from: number, to: number, shard: Int32Array): number {
  return to >= from ? to - from : to - from + shard.length;
}
