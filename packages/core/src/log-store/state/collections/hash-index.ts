import { invariant } from '../../../runtime/invariant.js';

/** Marks an empty entry or a failed lookup. */
export const NO_NUMBER = 0;

/** The lowest bits of a hash select the shard, and the remaining bits the position in it. */
const SHARD_BITS = 8;
const SHARDS = 1 << SHARD_BITS;
const PLACE_SCALE = 2 ** (SHARD_BITS - 32);
/**
 * Each entry takes two words: hash and number. V8 keeps arrays up to this size on its own heap, where they are
 * cheapest.
 */
const FIRST_WORDS = 16;
const LOAD_MAX = 0.8;
const GROWTH = 1.5;
const EMPTY_SHARD = new Int32Array(2);

/** Distinguishes numbers that have the same hash. */
export interface Sought {
  isMatch(number: number): boolean;
}

/**
 * A hash index from 32-bit hashes, which may collide, to positive integers. With millions of entries a lookup is bound
 * by memory latency, so each hash is stored next to its number and collisions use linear probing (Knuth, The Art of
 * Computer Programming, 6.4): one cache miss per lookup. Shards grow independently, so no call rehashes all entries.
 * Uses 10 to 15 bytes per entry and never shrinks.
 */
export class HashIndex {
  readonly #shards: Int32Array[] = new Array<Int32Array>(SHARDS).fill(EMPTY_SHARD);
  readonly #counts = new Int32Array(SHARDS);

  /** @returns the first matching number with this hash, or NO_NUMBER */
  find(hash: number, query: Sought): number {
    const shard = this.#shards[hash & (SHARDS - 1)]!;
    for (let at = homeOf(hash, shard); ; at = after(at, shard)) {
      const number = shard[at + 1]!;
      if (number === NO_NUMBER || (shard[at] === hash && query.isMatch(number))) return number;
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

/**
 * The ideal position of a hash. It increases with the hash at any shard size, so rehashing accesses memory
 * sequentially.
 */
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
  // The redundant fill avoids a second page fault on memory that would be read before its first write.
  const shard = new Int32Array(Math.max(FIRST_WORDS, (old.length * GROWTH) & ~1)).fill(NO_NUMBER);
  for (let at = 0; at < old.length; at += 2) if (old[at + 1] !== NO_NUMBER) put(shard, old[at]!, old[at + 1]!);
  return shard;
}

/**
 * Backward-shift deletion. A lookup stops at a gap, so each later entry whose probe path crosses the gap moves into it.
 */
function closeGap(shard: Int32Array, first: number): void {
  let gap = first;
  for (let at = after(gap, shard); shard[at + 1] !== NO_NUMBER; at = after(at, shard)) {
    if (distance(homeOf(shard[at]!, shard), at, shard) < distance(gap, at, shard)) continue;
    shard[gap] = shard[at]!;
    shard[gap + 1] = shard[at + 1]!;
    gap = at;
  }
  shard[gap + 1] = NO_NUMBER;
}

function distance(from: number, to: number, shard: Int32Array): number {
  return to >= from ? to - from : to - from + shard.length;
}
