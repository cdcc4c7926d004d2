/**
 * Adds a word to a hash. The word is mixed twice with the seed added in between, so that the effect of changing it
 * depends on the seed. Not cryptographic.
 */
export function hashWith(hash: number, word: number, seed: number): number {
  return mixed((mixed(hash ^ word) + seed) | 0);
}

/** Returns a signed 32-bit hash of a range of bytes. */
export function hashOfBytes(bytes: Uint8Array, from: number, to: number, seed: number): number {
  let hash = hashWith(seed, to - from, seed);
  let at = from;
  for (; at + 4 <= to; at += 4) {
    hash = hashWith(hash, bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24), seed);
  }
  let rest = 0;
  for (; at < to; at++) rest = (rest << 8) | bytes[at]!;
  return hashWith(hash, rest, seed);
}

/** The factor is 2^32 divided by the golden ratio. */
function mixed(value: number): number {
  const product = Math.imul(value ^ (value >>> 16), 0x9e3779b1);
  return product ^ (product >>> 15);
}
