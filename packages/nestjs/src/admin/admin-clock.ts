import type { Clock } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';

/**
 * Injection token of the clock for response timestamps and cache lifetimes. Tests replace it with `overrideProvider`.
 */
export const ADMIN_CLOCK = 'HOLDFAST_ADMIN_CLOCK';

export const adminClock: Pick<Clock, 'now' | 'monotonicMs'> = {
  now: () => realTime.now(),
  monotonicMs: () => realTime.monotonicMs(),
};
