import type { JobFilter, JobRow, JobStore, LastAttempt } from '@holdfast/contract';
import { matchesDuration } from '@holdfast/contract/internal';

export type TimedRow = JobRow & LastAttempt;

export function withoutDuration({ durationMinMs: _min, durationMaxMs: _max, ...others }: JobFilter): JobFilter {
  return others;
}

/**
 * Adds the duration to each row, or the progress if its job is running. The progress is not redacted. A job may have
 * run again since it was listed, so a row is left out if its duration contradicts the filter.
 */
export async function timedRows(store: JobStore, rows: readonly JobRow[], filter: JobFilter): Promise<TimedRow[]> {
  const ids = rows.map(({ id }) => id);
  const attempts = await store.lastAttempts(ids);
  const timed = rows.map((row, index): TimedRow => {
    const { durationMs, progress } = attempts[index]!;
    if (row.state === 'leased') return progress === undefined ? row : { ...row, progress };
    return durationMs === undefined ? row : { ...row, durationMs };
  });
  return timed.filter(({ durationMs }) => matchesDuration(durationMs, filter));
}
