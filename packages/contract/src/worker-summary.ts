import type { WorkerName } from './job-store.js';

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
  /** When it last claimed a job, or extended or settled a lease. */
  readonly lastSeenAtMs: number;
}
