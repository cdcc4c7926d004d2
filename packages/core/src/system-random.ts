import { randomBytes } from 'node:crypto';
import type { Random } from '@holdfast/contract';

export const systemRandom: Random = {
  fraction: () => Math.random(),
  bytes: (count) => new Uint8Array(randomBytes(count)),
};

/** For the hashes of dedupe keys, wherever a real log is read. Apart from `Random`: nothing that is stored or answered depends on it. */
export function newKeySeed(): number {
  return randomBytes(4).readInt32LE();
}
