import type { DeadGroup } from '../dead-group.js';
import type { JobId, Total } from '../job.js';
import type { QueuePause } from '../queue-status.js';
import type { DroppedRequestIds, StoreHealth } from '../store-report.js';

/** Something that needs an operator's attention. `danger` marks a problem; `caution` is informational. */
export type AttentionItem = { readonly tone: 'danger' | 'caution' } & AttentionFact;

/** Schedules that have the same warning. GET schedules?warnings=true lists them. */
export interface SchedulesAttention {
  readonly kind: 'overdueSchedules' | 'skippingSchedules' | 'undeclaredSchedules';
  readonly schedules: Total;
  /** One of them. */
  readonly first: { readonly queue: string; readonly key: string };
}

export type AttentionFact =
  /** The store is not fully operational, for example `full`. A failed store usually cannot respond at all. */
  | {
      readonly kind: 'storeNotOpen';
      readonly status: Exclude<StoreHealth['status'], 'open'>;
      readonly detail?: string;
    }
  /** An error that first caused a dead job within the last 15 minutes. */
  | {
      readonly kind: 'newError';
      readonly error: Pick<DeadGroup, 'fingerprint' | 'errorClass' | 'message' | 'count' | 'firstDeadAtMs'>;
    }
  /** `queue` is set if all dead jobs are in one queue. */
  | { readonly kind: 'deadJobs'; readonly jobs: number; readonly queues: number; readonly queue?: string }
  /** A worker holds leases but has been inactive for 90 seconds. */
  | { readonly kind: 'silentWorker'; readonly worker: string; readonly busy: number; readonly lastSeenAtMs: number }
  /** Jobs have been ready for over a minute, and no job in the queue is leased. */
  | { readonly kind: 'nobodyWorks'; readonly queue: string; readonly ready: number; readonly oldestReadyAtMs: number }
  /** Request ids were dropped before they expired, so recently that they would still be remembered. */
  | { readonly kind: 'droppedRequestIds'; readonly dropped: DroppedRequestIds }
  | SchedulesAttention
  /** Ordered groups that cannot continue until a dead job is retried or removed. `first` has the largest backlog. */
  | {
      readonly kind: 'groupsHeldByDeadJobs';
      readonly queue: string;
      readonly groups: Total;
      readonly first: { readonly group: string; readonly jobId: JobId; readonly waiting: number };
    }
  /** A reminder that a queue is paused. */
  | { readonly kind: 'pausedQueue'; readonly queue: string; readonly paused: QueuePause }
  /** Leases that expired in the last hour, among those that the store still lists. */
  | { readonly kind: 'leaseExpiries'; readonly expiries: number; readonly latestAtMs: number }
  /** The store was reopened since the application started. */
  | { readonly kind: 'reopened'; readonly times: number };
