import type { DeadGroup } from '../dead-group.js';
import type { JobId, Total } from '../job.js';
import type { QueuePause } from '../queue-status.js';
import type { DroppedRequestIds, FailingTask, StoreHealth } from '../store-report.js';

/** Something that needs an operator's attention. `danger` marks a problem; `caution` is informational. */
export type AttentionItem = AttentionFact & {
  readonly tone: 'danger' | 'caution';
  /** Stays the same while the problem lasts and keeps its severity. */
  readonly id: string;
  /** A redacted description. */
  readonly text: string;
  /** The dashboard page that shows the problem, relative to the dashboard's root. */
  readonly path: string;
  /** `critical` means that work is failing or has stopped. Absent if the item raises no alert. */
  readonly severity?: 'critical' | 'warning' | undefined;
  /** Present if the problem concerns one job name, or one of its steps. */
  readonly jobName?: string | undefined;
  readonly step?: string | undefined;
  /** The `id` of an earlier item that stands for the same problem. Skip such items to list each problem once. */
  readonly partOf?: string;
};

/** Schedules that have the same warning. GET schedules?warnings=true lists them. */
export interface SchedulesAttention {
  readonly kind: 'overdueSchedules' | 'skippingSchedules' | 'undeclaredSchedules';
  readonly schedules: Total;
  /** One of them. */
  readonly first: { readonly queue: string; readonly key: string };
}

/** When a condition becomes a warning and an alert. `Infinity` turns a rule off. */
export interface AlertThresholds extends QueueThresholds {
  /** The median duration of a log's recent syncs, or of a database's recent commits. Default: 500. */
  readonly syncMs?: number;
  /** The free space on a log's disk. 0 also turns the rule off. Default: 256 MiB. */
  readonly diskFreeBytes?: number;
  /** Overrides, by the queue's name in the store. */
  readonly queues?: Readonly<Record<string, QueueThresholds>>;
}

interface QueueThresholds {
  /**
   * The share of a name's recent jobs that failed, from 0 to 1. If you set this or `minFailures`, a failing name is
   * critical without an early warning. Default: 0.5.
   */
  readonly failureRate?: number;
  /** The number of failures from which `failureRate` applies. Default: 10. */
  readonly minFailures?: number;
  /** How long a job has been ready or failing, or has blocked its schedule. Default: 15 minutes. */
  readonly backlogMs?: number;
  /** How long a job without a timeout has been running without progress. Default: one hour. */
  readonly runningMs?: number;
  /** How long jobs have kept snoozing while none of their name has completed. Default: one hour. */
  readonly snoozingMs?: number;
  /**
   * How long a job has been ready while none is running, at least a minute. A value that you set is critical when it is
   * reached. Default: a warning after one minute, and critical after five.
   */
  readonly idleMs?: number;
  /** After this time, a pause without an end counts as forgotten. Default: one hour. */
  readonly pausedMs?: number;
  /** The number of a schedule's jobs that died in a row. Default: 1. */
  readonly scheduleFailures?: number;
  /** The number of leases that expired within an hour. Default: 1. */
  readonly leaseExpiries?: number;
}

/** The kinds that come with a sentence for display. */
type DescribedFact =
  | {
      readonly kind: 'failureRate' | 'oldBacklog' | 'failingJobs' | 'failingSteps' | 'longRunning' | 'snoozingJobs';
      readonly queue: string;
      /** One of the affected jobs. */
      readonly jobId?: JobId | undefined;
    }
  | { readonly kind: 'deletedDeadJobs'; readonly queue: string }
  | { readonly kind: 'pausedGroups'; readonly queue: string; readonly forgotten?: true }
  | { readonly kind: 'failingSchedule' | 'blockedSchedule'; readonly queue: string; readonly key: string }
  | { readonly kind: 'crash' | 'slowSync' | 'lowDisk' | 'unsafeDirectory' | 'stalledCoordinator' };

export type AttentionFact =
  /** The store is not fully operational, for example `full`. A failed store usually cannot respond at all. */
  | {
      readonly kind: 'storeNotOpen';
      readonly status: Exclude<StoreHealth['status'], 'open'>;
      readonly detail?: string;
    }
  /** Background work keeps failing. `processes` lists where, as `host:pid`; `failure` is the one that began first. */
  | { readonly kind: 'failingTask'; readonly failure: FailingTask; readonly processes: readonly string[] }
  /** An error that caused a dead job within the last 15 minutes. */
  | {
      readonly kind: 'newError';
      readonly error: Pick<DeadGroup, 'fingerprint' | 'errorClass' | 'message' | 'count' | 'firstDeadAtMs'> &
        Partial<Pick<DeadGroup, 'queues' | 'names' | 'lastDeadAtMs'>>;
    }
  /** `queue` is set if all dead jobs are in one queue. */
  | { readonly kind: 'deadJobs'; readonly jobs: number; readonly queues: number; readonly queue?: string }
  /** A worker holds leases but has been inactive for 90 seconds. */
  | { readonly kind: 'silentWorker'; readonly worker: string; readonly busy: number; readonly lastSeenAtMs: number }
  /** Jobs have been ready for over a minute, and either no job in the queue is leased or their name has no handler. */
  | { readonly kind: 'nobodyWorks'; readonly queue: string; readonly ready: number; readonly oldestReadyAtMs: number }
  /** Request ids were dropped before they expired, so recently that they would still be remembered. */
  | { readonly kind: 'droppedRequestIds'; readonly dropped: DroppedRequestIds }
  | SchedulesAttention
  | (DescribedFact & { readonly text: string })
  /** Ordered groups that cannot continue until a dead job is retried or removed. `first` has the largest backlog. */
  | {
      readonly kind: 'groupsHeldByDeadJobs';
      readonly queue: string;
      readonly groups: Total;
      readonly first: { readonly group: string; readonly jobId: JobId; readonly waiting: number };
    }
  /** A reminder that a queue is paused. */
  | { readonly kind: 'pausedQueue'; readonly queue: string; readonly paused: QueuePause; readonly forgotten?: true }
  /** Leases that expired in the last hour. */
  | { readonly kind: 'leaseExpiries'; readonly expiries: number; readonly latestAtMs: number }
  /** An alert that has not cleared, although no other item describes its problem, as during a backoff or a recovery. */
  | { readonly kind: 'firingAlert'; readonly alertKind: AttentionFact['kind']; readonly queue?: string }
  /** The store was reopened since the application started. */
  | { readonly kind: 'reopened'; readonly times: number };
