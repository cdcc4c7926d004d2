import type { Attempt, JobDetail } from '@holdfast/contract';
import { isGatewayClient, UNRECORDED_LEVELS } from '@holdfast/contract/internal';
import type { FailureRow } from '../../steps/storage/step-records.js';
import { isCrash, isLongRun } from '../crashes/crash-rows.js';

/**
 * Finds the first of a job's latest failures in a row. A release, a redrive and a crash after a long run each end a
 * row. Any other crash neither starts nor ends one. A timeout that restores the job's attempts starts a new one.
 * @returns `undefined` if the job has not failed since then
 */
export function failureRowOf(job: JobDetail, leaseMs: number): FailureRow | undefined {
  const runs = endedRunsOf(job);
  let row: FailureRow | undefined;
  for (const run of runs) {
    const { startedAtMs, endedAtMs: failedAtMs = startedAtMs } = run;
    if (hasFailed(run)) row = { startedAtMs, failedAtMs };
    else if (!isCrash(run)) return row;
    if (run.attempt === 1 || run.attempt === job.runMeta?.restored?.attempt) return row;
    if (isCrash(run) && isLongRun(run, leaseMs)) return row;
  }
  if (row === undefined) return undefined;
  // The row has outgrown the history. Only the failures that a worker has stored say when it began.
  const sinceMs = runs.map(({ error }) => error?.failingSinceMs).find((ms) => ms !== undefined);
  return { ...row, failedAtMs: sinceMs ?? (isOfClient(runs.at(-1)!) ? job.enqueuedAtMs : row.failedAtMs) };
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

/** A gateway's client often reports a failure by letting its lease expire. */
export function hasFailed(run: Attempt): boolean {
  return run.outcome === 'failed' || (run.outcome === 'leaseExpired' && isOfClient(run));
}

export function isOfClient({ worker }: Attempt): boolean {
  return isGatewayClient(worker);
}
