import type { Attempt, JobDetail } from '@holdfast/contract';
import { UNRECORDED_LEVELS } from '@holdfast/contract/internal';
import type { FailureRow } from '../../steps/storage/step-records.js';
import { isCrash, isLongRun } from '../crashes/crash-rows.js';

/**
 * Finds the start of a job's latest failures in a row. A release and a redrive each end a row, and a crash after a long
 * run starts one.
 * @returns `undefined` if the job's last run did not fail
 */
export function failureRowOf(job: JobDetail, leaseMs: number): FailureRow | undefined {
  const runs = endedRunsOf(job);
  if (runs[0] === undefined || !hasFailed(runs[0])) return undefined;
  const start = runs.findIndex((run, index) => {
    const before = runs[index + 1];
    const isLongCrash = isCrash(run) && isLongRun(run, leaseMs);
    return run.attempt === 1 || isLongCrash || (before !== undefined && !hasFailed(before));
  });
  const { startedAtMs, endedAtMs = startedAtMs } = runs.at(start)!;
  const failures = runs[0].attempt;
  if (start >= 0) return { startedAtMs, failedAtMs: endedAtMs, failures };
  // The row has outgrown the history. Only the failures that a worker has stored say when it began.
  const sinceMs = runs.map(({ error }) => error?.failingSinceMs).find((ms) => ms !== undefined);
  return { startedAtMs, failedAtMs: sinceMs ?? job.enqueuedAtMs, failures };
}

/** The attempts that have ended, newest first, without the releases of a crash suspect that only had to wait. */
export function endedRunsOf({
  attemptLog,
  runMeta,
  levels,
}: Pick<JobDetail, 'attemptLog' | 'runMeta' | 'levels'>): Attempt[] {
  // Earlier releases did not record a recovery, so any release of their jobs may have been one.
  const isWait = (release: Attempt): boolean =>
    levels !== UNRECORDED_LEVELS && release.attempt !== runMeta?.recoveredAttempt && !isLongRun(release, 0);
  const runs: Attempt[] = [];
  for (const attempt of attemptLog) {
    const followsCrash = runs.length > 0 && isCrash(runs.at(-1)!);
    if (attempt.outcome === 'running' || (attempt.outcome === 'released' && followsCrash && isWait(attempt))) continue;
    runs.push(attempt);
  }
  return runs.reverse();
}

function hasFailed(attempt: Attempt): boolean {
  return attempt.outcome === 'failed' || isCrash(attempt);
}
