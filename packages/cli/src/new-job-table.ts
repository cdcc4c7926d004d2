import { randomBytes } from 'node:crypto';
import type { Retention } from '@holdfast/contract';
import { JobTable } from '@holdfast/core/records';

/** Uses a random hash seed, because dedupe keys in a log could be crafted to collide under a known one. */
export function newJobTable(retention: Retention): JobTable {
  return new JobTable(retention, randomBytes(4).readInt32LE());
}
