import { randomBytes } from 'node:crypto';
import type { Random } from '@holdfast/contract';

export const systemRandom: Random = {
  fraction: () => Math.random(),
  bytes: (count) => new Uint8Array(randomBytes(count)),
};

/**
 * Seeds the in-memory hashes of dedupe keys. It is separate from `Random` because no stored data or result depends on
 * it.
 */
export function newKeySeed(): number {
  return randomBytes(4).readInt32LE();
}
