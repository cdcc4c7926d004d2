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
  /** The same in two parts, if jobs have failed with an error. */
  readonly summary?: ProblemSummary | undefined;
  /** The dashboard page that shows the problem, relative to the dashboard's root. */
  readonly path: string;
  /** `critical` means that work is failing or has stopped. Absent if the item raises no alert. */
  readonly severity?: 'critical' | 'warning' | undefined;
  /** Present if the problem concerns one job name, or one of its steps. */
  readonly jobName?: string | undefined;
  readonly step?: string | undefined;
  /** When jobs began to fail, to within 30 seconds. Absent for other problems, or if no record is that old. */
  readonly beganAtMs?: number | undefined;
  /** The `id` of an earlier item that stands for the same problem. Skip such items to list each problem once. */
  readonly partOf?: string;
};

/** A problem with failed jobs, for display. */
export interface ProblemSummary {
  /** The redacted error of a job that `path` lists, never a pattern. Absent once all have been retried or deleted. */
  readonly error?: { readonly class: string; readonly message: string };
  /** What happened to the jobs, such as "68 jobs (notify) died in webhooks". */
  readonly impact: string;
}

/** Schedules that have the same warning. GET schedules?warnings=true lists them. */
export interface SchedulesAttention {
  readonly kind: 'overdueSchedules' | 'skippingSchedules' | 'undeclaredSchedules';
  readonly schedules: Total;
  /** One of them. */
  readonly first: { readonly queue: string; readonly key: string };
}

/**
 * When a condition raises an alert. `Infinity` turns off every rule that uses the threshold. See
 * docs/operations/alerts.md#rules.
 */
export interface AlertThresholds extends QueueThresholds {
  /**
   * Raises `slowSync` when the median duration of a log's recent syncs, or of a database's recent commits, reaches this
   * time.
   *
   * They must be that slow for most of a minute. It applies to the whole store, so you cannot set it for one queue.
   * @defaultValue 500 ms
   * @range At least 1 ms
   */
  readonly syncMs?: number;
  /**
   * Raises `lowDisk` when a log's disk has less free space than this. Both 0 and `Infinity` turn the rule off.
   *
   * It applies to the whole store, so you cannot set it for one queue.
   * @defaultValue 256 MiB
   * @range At least 0
   */
  readonly diskFreeBytes?: number;
  /**
   * Thresholds for single queues, by the queue's name in the store. Those that a queue does not set come from the
   * enclosing object.
   */
  readonly queues?: Readonly<Record<string, QueueThresholds>>;
}

export interface QueueThresholds {
  /**
   * The share of a job name's recent jobs that must have failed to raise an alert.
   *
   * If you set it, even to the default, the alert is critical without an early warning, and it also applies to the
   * share of the queue's attempts that failed in the last one or five minutes, even if their retries succeed.
   * @defaultValue 0.5
   * @range 0 to 1, or `Infinity`
   */
  readonly failureRate?: number;
  /**
   * The number of failures from which `failureRate` applies. Half as many are enough if no job has succeeded for two
   * minutes.
   *
   * If you set it, even to the default, the alert is critical without an early warning.
   * @defaultValue 10
   * @range At least 1
   */
  readonly minFailures?: number;
  /**
   * How long a job may stay ready, keep failing or block its schedule, and how long flows may go without advancing.
   *
   * If you set it, even to the default, an old backlog raises a warning even while it is shrinking. A queue in which no
   * job advances is critical after this time, but after five minutes at the earliest.
   *
   * `Infinity` also turns off the alert about jobs that keep expiring.
   * @defaultValue 15 min
   * @range At least 1 s
   */
  readonly backlogMs?: number;
  /**
   * How long a job without a timeout may run without reporting progress or steps before it raises `longRunning`.
   *
   * If other jobs are waiting for such a job, the queue can be reported as stalled earlier, after `backlogMs`.
   * @defaultValue 1 h
   * @range At least 1 s
   */
  readonly runningMs?: number;
  /**
   * How long jobs may keep snoozing, while none of their name completes, before they raise `snoozingJobs`.
   *
   * One of the jobs must have snoozed at least four times. Jobs with steps and snoozes of over an hour do not count.
   * @defaultValue 1 h
   * @range At least 1 min
   */
  readonly snoozingMs?: number;
  /**
   * How long a job may be due, while none is running or its name has no handler, before it raises `nobodyWorks`.
   *
   * If you do not set it, the alert is an early warning that becomes critical after five minutes. If you set it, even
   * to the default, the alert is critical at once.
   * @defaultValue 1 min
   * @range At least 1 min
   */
  readonly idleMs?: number;
  /**
   * How long a queue or group may be paused without an end time before it raises a warning.
   * @defaultValue 1 h
   * @range At least 0 ms
   */
  readonly pausedMs?: number;
  /**
   * The number of a schedule's jobs that must have died in a row to raise `failingSchedule`.
   * @defaultValue 1
   * @range At least 1
   */
  readonly scheduleFailures?: number;
  /**
   * The number of leases of one queue that must have expired within an hour to raise a warning.
   * @defaultValue 1
   * @range At least 1
   */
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
  /** A job has been failing for ten minutes, and no alert covers its name. */
  | { readonly kind: 'retryingJobs'; readonly queue: string; readonly jobId?: JobId | undefined }
  | { readonly kind: 'deletedDeadJobs' | 'deadJobLimit'; readonly queue: string }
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
  /** Jobs have been due for over a minute, and either no job in the queue is running or their name has no handler. */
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
