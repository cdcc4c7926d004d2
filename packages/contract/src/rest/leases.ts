import type { JobId } from '../job.js';
import type { LeaseExpiry, LeaseRow } from '../queue-status.js';
import type { ServerTime } from './shared.js';
import type { WhyReason } from './why.js';

/** A lease that expired or ended with its process. On any store, `cause` is set once the crash has been recorded. */
export interface LostLease extends Omit<LeaseExpiry, 'atMs' | 'lastSeenAtMs'> {
  /** The worker's last sign of life. If that was not recorded, it equals `noticedAtMs`. */
  readonly atMs: number;
  /** When the store noticed the loss and ended the attempt. */
  readonly noticedAtMs: number;
  /** The name of a `WorkerProcess`. */
  readonly process: string;
}

/** A queue that has ready jobs while no job is running. */
export interface IdleQueue {
  readonly queue: string;
  readonly ready: number;
  /** What holds a sample of those jobs, with one job for each reason. Empty if nothing is known to hold them. */
  readonly holds: readonly { readonly jobId: JobId; readonly name: string; readonly reason: WhyReason }[];
}

/** GET leases */
export interface LeasesResponse extends ServerTime {
  /** The 1,000 that end first. */
  readonly leases: readonly LeaseRow[];
  /** The number of active leases, including those not listed. */
  readonly total: number;
  /** Newest first. A lease is in the range if any time from `atMs` to `noticedAtMs` is. */
  readonly expiries: readonly LostLease[];
  /** Whether more leases may have been lost than are listed. */
  readonly moreExpiries: boolean;
  /** Empty while any job is running. At most 10, of which the paused ones come last. */
  readonly idleQueues: readonly IdleQueue[];
  /** The number of idle queues that are not listed. */
  readonly omittedIdleQueues: number;
}
