/** Reads from a job's history whether it keeps crashing its process. See "Crash suspects" in README.md. */
import type { Attempt } from '@holdfast/contract';
import { wasPostponed } from '../../flows/start-check.js';

/** Most crashes are deployments, and a long job collects any number of them. A run this long therefore ends a row. */
export const LONG_RUN_MS = 600_000;

/** Marks an attempt whose crash can be blamed on the job. Other workers compare it, so it must not change. */
export const LAST_CHANCE_LINE = 'If a crash interrupts this attempt too, the job is dead (maxCrashes).';
/** Shows that the handler ran in an attempt that was released. Any other line does too. */
export const RECOVERY_LINE = 'The job has run without a crash.';

/** Marks an attempt that has brought the job nearer to its end. Other workers compare it, so it must not change. */
export const PROGRESS_LINE = 'The job has saved new progress, so earlier crashes do not count for maxCrashes.';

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

/** The attempts that have ended, newest first. After a crash, releases count only once the handler has run again. */
export function endedRunsOf(attempts: readonly Attempt[]): Attempt[] {
  const runs: Attempt[] = [];
  for (const attempt of attempts) {
    const isWait = runs.length > 0 && isCrash(runs.at(-1)!) && attempt.outcome === 'released' && !hasRun(attempt);
    if (attempt.outcome !== 'running' && !isWait) runs.push(attempt);
  }
  return runs.reverse();
}

/** The job's latest crashes in a row, newest first. */
export function crashRowOf(attempts: readonly Attempt[], leaseMs: number): Attempt[] {
  const row: Attempt[] = [];
  for (const run of endedRunsOf(attempts)) {
    if (!isCrash(run)) break;
    row.push(run);
    if (run.attempt === 1 || isLongRun(run, leaseMs)) break;
  }
  return row;
}

/** The part of a row that counts for `maxCrashes`. A job that saves progress between crashes will finish in the end. */
export function countedCrashes(row: readonly Attempt[]): readonly Attempt[] {
  const latest = row.findIndex(({ lines }) => lines?.some(({ text }) => text === PROGRESS_LINE));
  return latest < 0 ? row : row.slice(0, latest + 1);
}

/** Whether the latest of at least `maxCrashes` crashes in a row interrupted the job's last chance. */
export function reachesCrashLimit(row: readonly Attempt[], maxCrashes: number): boolean {
  // A handler that logs many lines pushes the first one out of the history.
  return row.length >= maxCrashes && (row[0]!.lines?.[0]?.text === LAST_CHANCE_LINE || Boolean(row[0]!.droppedLines));
}

function hasRun(attempt: Attempt): boolean {
  const { lines = [], droppedLines = 0 } = attempt;
  const isLogged = droppedLines > 0 || lines.some(({ text }) => text !== LAST_CHANCE_LINE);
  return (isLogged && !wasPostponed(attempt)) || isLongRun(attempt, 0);
}
