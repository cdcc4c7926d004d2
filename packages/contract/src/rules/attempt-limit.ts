import type { RunMeta } from '../job-meta.js';

/** Returns the `maxAttempts` that a store applies and reports. @param enqueued The one that the job was stored with. */
export function attemptLimitOf(enqueued: number | null, runMeta: RunMeta | undefined): number | null {
  return runMeta?.attemptLimit === undefined ? enqueued : runMeta.attemptLimit.maxAttempts;
}
