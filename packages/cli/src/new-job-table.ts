import { randomBytes } from 'node:crypto';
import type { Retention } from '@holdfast/contract';
import { JobTable } from '@holdfast/core/records';

/** With a seed of its own: the dedupe keys in a log may have been chosen to collide under a known one. */
export function newJobTable(retention: Retention): JobTable {
  return new JobTable(retention, randomBytes(4).readInt32LE());
}
