import type { Backoff, LeasedJob } from '@holdfast/contract';

/** A claimed job as the parts of a worker see it: its options and their levels are the ones that apply. */
export interface EffectiveJob extends LeasedJob {
  /** Present if the worker's backoff replaces the stored one. */
  readonly backoff?: Backoff;
  /** Present if `maxAttempts` may differ from the one that the job was enqueued with. */
  readonly enqueuedMaxAttempts?: number | null;
}

export function enqueuedLimitOf({ maxAttempts, enqueuedMaxAttempts = maxAttempts }: EffectiveJob): number | null {
  return enqueuedMaxAttempts;
}
