import type { JobDetailRow } from '../rows/job-rows.js';
import type { JobScope } from './query-statements.js';
import type { Sieve } from './sieve.js';

/** A statement returns no more than this many bytes of payloads and histories, unless one job has more. */
const BATCH_BYTES = 4 * 1024 * 1024;
export const BATCH_ROWS = 500;
/** A search reads a payload up to this size without asking for the size first. */
export const SMALL_PAYLOAD_BYTES_MAX = 16 * 1024;

export interface SizedRow {
  readonly number: number;
  /** `null` for a job that need not be read. */
  readonly bytes: number | null;
}

export interface DueRow {
  readonly number: number;
  readonly attempts: number;
  /** `null` for a suspended job. */
  readonly due_at_ms: number | null;
}

/** See `LastAttempt`. */
export interface LastAttemptRow {
  readonly number: number;
  readonly duration_ms: number | null;
  readonly progress: string | null;
}

/**
 * Lets a store learn the sizes of jobs before it reads them. A dialect that has it must apply `JobScope.among` and
 * `JobScope.withDuration`.
 */
export interface BatchReads {
  /** The jobs that `page` would list, with the size of each payload unless the sieve rules the job out. */
  scan(scope: JobScope, below: number | null, limit: number, sieve: Sieve): Promise<readonly SizedRow[]>;
  /** The jobs that `page` would list for a scope of scheduled jobs, read from their own table alone. */
  dueTimes(scope: JobScope, below: number | null, limit: number): Promise<readonly DueRow[]>;
  /** The total size of each job's payload, result, errors and log lines, in any order. */
  sizes(numbers: readonly number[]): Promise<readonly SizedRow[]>;
  /** Like the statement `detail`, in any order. */
  details(numbers: readonly number[]): Promise<readonly JobDetailRow[]>;
  /** In any order. */
  lastAttempts(numbers: readonly number[]): Promise<readonly LastAttemptRow[]>;
  /** See `JobStore.jobNames`. `undefined` without the index of names. */
  names(queueId: number | null): Promise<readonly { readonly name: string }[] | undefined>;
}

/** Splits the jobs, in order, into batches that one statement may read. */
export function inBatches(jobs: readonly SizedRow[]): SizedRow[][] {
  const batches: SizedRow[][] = [[]];
  let [rows, bytes] = [0, 0];
  for (const job of jobs) {
    if (job.bytes !== null) {
      if (rows === BATCH_ROWS || (rows > 0 && bytes + job.bytes > BATCH_BYTES)) {
        batches.push([]);
        [rows, bytes] = [0, 0];
      }
      rows++;
      bytes += job.bytes;
    }
    batches.at(-1)!.push(job);
  }
  return batches;
}

export function numbersToRead(batch: readonly SizedRow[]): number[] {
  return batch.filter(({ bytes }) => bytes !== null).map(({ number }) => number);
}
