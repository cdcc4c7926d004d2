import type { Peer } from '../load/peer.js';

/** Attempts per job, for queues that support retries. Retries use the shortest delay that the queue allows. */
export const ATTEMPTS_MAX = 3;
export const QUEUE = 'orders';
export const JOB_NAME = 'place';

/** The adapter that workloads use. `counts` lets them reject a result from a queue that lost or duplicated a job. */
export interface ComparedQueue extends Peer {
  /** The versions of the queue's packages and server. */
  readonly version: string;
  counts(): Promise<JobCounts>;
  /** Set if the queue is part of an application that accepts orders over HTTP. */
  readonly httpPort?: number;
  /** Set if the application's handler receives a `Date` as a `Date`, and not as a string. */
  readonly restoresDates?: boolean;
  /** Set if the queue is part of an application, whose worker cannot be replaced by another. */
  setConcurrency?(concurrency: number): void;
}

export interface JobCounts {
  readonly unfinished: number;
  /** Jobs that used all their attempts. */
  readonly failed: number;
}

/** Empty storage that belongs to one run. */
export interface QueueStorage {
  readonly directory: string;
  readonly server?: ServerAddress;
}

export interface ServerAddress {
  /** Absent for an external server. */
  readonly pid?: number;
  readonly port: number;
  /** The URL of this run's database, if the server has databases. */
  readonly url?: string;
  /** The name of this run's database on MySQL, which the queue creates. */
  readonly schema?: string;
  /** The server's data directory. */
  readonly directory?: string;
}

/** @throws Error unless the queue holds this many unfinished jobs, and no failed ones */
export async function expectCounts(queue: ComparedQueue, unfinished: number): Promise<void> {
  const counts = await queue.counts();
  if (counts.unfinished === unfinished && counts.failed === 0) return;
  throw new Error(
    `The queue holds ${counts.unfinished} unfinished and ${counts.failed} failed jobs, not ${unfinished} and 0.`,
  );
}
