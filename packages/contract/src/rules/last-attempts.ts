import type { Attempt, LastAttempt } from '../job.js';
import type { JobFilter } from '../job-selection.js';

/** @param attempt The last entry of a job's `attemptLog`. */
export function summarizeAttempt(attempt: Attempt | undefined): LastAttempt {
  if (attempt === undefined) return {};
  const { startedAtMs, endedAtMs, progress } = attempt;
  if (endedAtMs === undefined) return progress === undefined ? {} : { progress };
  // The wall clock can be set back during an attempt.
  return { durationMs: Math.max(0, endedAtMs - startedAtMs) };
}

/** Whether the filter requires `JobStore.lastAttempts`. */
export function filtersByDuration({ durationMinMs, durationMaxMs }: JobFilter): boolean {
  return durationMinMs !== undefined || durationMaxMs !== undefined;
}

export function matchesDuration(durationMs: number | undefined, filter: JobFilter): boolean {
  if (durationMs === undefined) return !filtersByDuration(filter);
  return durationMs >= (filter.durationMinMs ?? 0) && durationMs <= (filter.durationMaxMs ?? durationMs);
}
