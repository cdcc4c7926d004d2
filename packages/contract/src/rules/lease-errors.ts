import type { JobError } from '../job-error.js';

type LostLeaseError = JobError & { readonly lastSeenAtMs: number };

/** The error recorded when a lease expires. Its wording is part of the fingerprint of stored dead jobs. */
export function leaseExpiredError(worker: string, leaseMs: number, lateMs: number, nowMs: number): LostLeaseError {
  return {
    class: 'LeaseExpired',
    message:
      `Worker ${worker} held the lease of ${leaseMs} ms and did not extend it. ` +
      `It was ended ${Math.round(lateMs)} ms after its deadline.`,
    origin: 'leaseExpired',
    lastSeenAtMs: Math.round(nowMs - lateMs - leaseMs),
  };
}

/** The error recorded when a lease is lost to a crash or a reopen. Its wording is part of the fingerprint too. */
export function processEndedError(worker: string, lastSeenAtMs: number): LostLeaseError {
  return {
    class: 'ProcessEnded',
    message: `The process of worker ${worker} ended, or its store was reopened, while the job was leased to it.`,
    origin: 'processEnded',
    lastSeenAtMs,
  };
}
