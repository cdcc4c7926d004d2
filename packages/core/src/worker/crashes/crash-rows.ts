/** Counts a job's crashes in a row. See README.md. */
import type { Attempt, LeasedJob } from '@holdfast/contract';

/** Most crashes are deployments, and a long job collects any number of them. A run this long therefore ends a row. */
export const LONG_RUN_MS = 600_000;

export interface CrashRow {
  readonly length: number;
  /** How many of them count for `maxCrashes`. A job that saves progress between crashes will finish in the end. */
  readonly counted: number;
  /** Those that the job's history still has, newest first. */
  readonly runs: readonly Attempt[];
}

/**
 * The crashes since the job's handler last ran without one. Each crash uses an attempt number, and a release uses none.
 * @param attempts The job's history, which shows how long its runs were.
 */
export function crashRowOf(job: LeasedJob, attempts: readonly Attempt[] = []): CrashRow {
  const { attempt, crashes = 0, runMeta: { recoveredAttempt, progressAttempt } = {} } = job;
  // A later number is from before a redrive by release 0.5.0, which does not clear it.
  const since = (earlier = 1): number => (earlier > attempt ? attempt : attempt - earlier);
  const sinceRecovery = Math.min(crashes, since(recoveredAttempt));
  const runs = attempts
    .filter((run) => isCrash(run) || (run.outcome === 'released' && isLongRun(run, 0)))
    .reverse()
    .slice(0, sinceRecovery);
  const long = runs.find((run) => isLongRun(run, job.leaseMs));
  const length = long === undefined ? sinceRecovery : runs.indexOf(long) + Number(isCrash(long));
  return { length, counted: Math.min(length, since(progressAttempt)), runs: runs.slice(0, length) };
}

/** Whether the latest of at least `maxCrashes` crashes in a row interrupted the job's last chance. */
export function reachesCrashLimit(job: LeasedJob, row: CrashRow, maxCrashes: number): boolean {
  return row.counted >= maxCrashes && job.runMeta?.lastChanceAttempt === job.attempt - 1;
}

export function isCrash({ outcome }: Attempt): boolean {
  return outcome === 'processEnded' || outcome === 'leaseExpired';
}

/** A lease outlasts the process that held it, so its length does not count. */
export function isLongRun(attempt: Attempt, leaseMs: number): boolean {
  return durationMsOf(attempt) - (attempt.outcome === 'leaseExpired' ? leaseMs : 0) >= LONG_RUN_MS;
}

export function durationMsOf({ startedAtMs, endedAtMs = startedAtMs }: Attempt): number {
  return Math.max(0, endedAtMs - startedAtMs);
}
