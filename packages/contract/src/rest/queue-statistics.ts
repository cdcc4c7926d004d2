import type { JobId, Total } from '../job.js';
import type { ServerTime } from './shared.js';

/**
 * `GET queues/statistics?queue=…`. Every figure is computed from a bounded sample of the queue's newest retained jobs,
 * and `sample` gives the size of each part. Run times come from the last hour of history if that has more attempts.
 */
export interface QueueStatisticsResponse extends ServerTime {
  readonly queue: string;
  /** When the sample was taken. Requests share a sample for a few seconds. */
  readonly sampledAtMs: number;
  /** The number of jobs sampled: in any state (`newest`), and in each state that a figure is based on. */
  readonly sample: {
    readonly newest: number;
    readonly completed: number;
    readonly dead: number;
    readonly retrying: number;
  };
  /** Absent if the sample has no completed job. */
  readonly timings?: QueueTimings;
  /** The names of the newest and the completed jobs, most frequent first. */
  readonly names: readonly JobNameStatistics[];
  /** The last errors of the dead and retrying jobs, grouped by cause, most recent first. */
  readonly errors: readonly RecentError[];
}

/** Timings of the successful attempt of each completed job in the sample. */
export interface QueueTimings {
  /** When the first and the last of these jobs completed. */
  readonly fromMs: number;
  readonly toMs: number;
  /** From when the attempt could have started until it did. Excludes delays and backoff. */
  readonly wait: DurationPercentiles;
  readonly run: DurationPercentiles;
}

export interface DurationPercentiles {
  readonly p50Ms: number;
  readonly p95Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
}

export interface JobNameStatistics {
  readonly name: string;
  /** How many of the `sample.newest` jobs have this name. */
  readonly newest: number;
  /** How many of the `sample.completed` jobs have this name. */
  readonly completed: number;
  /** Absent if no attempt is known. */
  readonly run?: DurationPercentiles;
}

export interface RecentError {
  /** The number of sampled jobs with this error, by state. */
  readonly dead: number;
  readonly retrying: number;
  /** The job that failed with it most recently, and that job's error, redacted. */
  readonly jobId: JobId;
  readonly jobName: string;
  readonly atMs: number;
  readonly errorClass: string;
  readonly message: string;
}

/** `GET queues/waiting?queue=…`: the queue's ready and scheduled jobs, counted by name. */
export interface QueueWaitingResponse extends ServerTime {
  /** Largest first. `jobs` is the sum of the two states, and `scheduled` includes the retrying jobs. */
  readonly names: readonly {
    readonly name: string;
    readonly jobs: Total;
    readonly ready: Total;
    readonly scheduled: Total;
  }[];
  /** The number of waiting jobs that these counts leave out. Absent if they are complete. */
  readonly uncounted?: number;
}
