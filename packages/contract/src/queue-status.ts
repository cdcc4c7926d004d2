/** The status of queues, leases and workers, as a store reports it. */

import type { JobId, JobState, LeaseToken, Total, WorkerName } from './job.js';

export interface QueueSummary {
  readonly name: string;
  readonly counts: Readonly<Record<JobState, number>>;
  /** How many of the scheduled jobs are waiting for a retry. */
  readonly retrying: number;
  /** How many of the scheduled jobs are suspended. Absent if none is. */
  readonly suspended?: number;
  /** When the longest-waiting ready job became ready. Absent if none is ready. */
  readonly oldestReadyAtMs?: number;
  /**
   * The scheduled jobs that have been due for over ten seconds, and the due time of the earliest. Absent if there are
   * none. A database has such jobs while no process makes them ready, for example because the application is stopped.
   */
  readonly overdue?: { readonly count: Total; readonly sinceMs: number };
  /**
   * Job counts per interval of `stepMs`, starting at `fromMs`. For the time before it was opened, a log store counts
   * only records that survived compaction.
   */
  readonly throughput: QueueThroughput;
  /** Present while the queue is paused. */
  readonly paused?: QueuePause;
  /** Absent unless retention has deleted dead jobs because of its `count` or `bytes`. */
  readonly evictedDead?: EvictedJobs;
}

/** Jobs that retention deleted before they reached its `ageMs`. */
export interface EvictedJobs {
  /** A log store counts from when it was opened. */
  readonly count: number;
  readonly latestAtMs: number;
}

/** The details of a queue's pause. */
export interface QueuePause {
  /** When the pause began. Pausing again does not change it. */
  readonly sinceMs: number;
  /** When the queue resumes automatically. Absent for an indefinite pause. */
  readonly untilMs?: number;
  readonly actor: string;
  readonly reason?: string;
}

export interface QueueThroughput {
  readonly fromMs: number;
  readonly stepMs: number;
  readonly enqueued: readonly number[];
  readonly completed: readonly number[];
  /** Attempts that failed, lost their lease or were interrupted by a crash. */
  readonly failed: readonly number[];
}

export interface LeaseRow {
  readonly id: JobId;
  readonly queue: string;
  readonly name: string;
  readonly worker: WorkerName;
  readonly attempt: number;
  readonly maxAttempts: number | null;
  readonly token: LeaseToken;
  readonly leasedAtMs: number;
  readonly leaseMs: number;
  /** The time left on the lease when the row was read. Negative if the lease is overdue. */
  readonly remainingMs: number;
  readonly extensions: number;
  /** The latest progress reported by the handler, as JSON. */
  readonly progress?: string;
}

export interface LeaseExpiry {
  readonly id: JobId;
  readonly queue: string;
  readonly name: string;
  readonly worker: WorkerName;
  readonly attempt: number;
  /** When the store noticed the loss and ended the attempt. */
  readonly atMs: number;
  /** The worker's last sign of life. Absent if release 0.5.0 or an earlier one ended the lease. */
  readonly lastSeenAtMs?: number;
  /** How long after its deadline the store expired the lease. */
  readonly lateMs: number;
  readonly then: 'scheduled' | 'dead';
  /** Present if the lease did not run out, but ended with its process. Only the log store can tell. */
  readonly cause?: 'processEnded';
}

/** A worker that recently claimed jobs or holds leases. */
export interface WorkerSummary {
  readonly name: WorkerName;
  /** The queues that it claimed from in the last few minutes. */
  readonly queues: readonly string[];
  /** The job names that it claims. Absent if it claims all names. */
  readonly names?: readonly string[];
  /** The number of jobs that it has leased. */
  readonly busy: number;
  /** Its concurrency minus `busy`, at least 0. */
  readonly free: number;
  /** Whether one of its claims is currently waiting for jobs. */
  readonly waiting: boolean;
  /** When it last began a claim, received a job or extended a lease. */
  readonly lastSeenAtMs: number;
}
