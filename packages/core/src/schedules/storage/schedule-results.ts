/** How the jobs of a schedule ended. It is stored apart from the schedule, so that it never conflicts with a tick. */
import type { JobId, TickOutcome } from '@holdfast/contract';
import type { ScheduleRecord } from './schedule-record.js';

export type RunResult = 'completed' | 'dead' | 'cancelled';

export interface EndedRun {
  readonly jobId: JobId;
  readonly result: RunResult;
}

export interface ScheduleResults {
  /** That of the schedule. An older release can remove a schedule without its results, and the key can be reused. */
  readonly createdAtMs: number;
  /** For the jobs that the schedule's outcomes name. */
  readonly byJob: Readonly<Record<JobId, RunResult>>;
  /** The number of jobs that died since one last completed, and the latest of them. */
  readonly failing?: { readonly failedInRow: number; readonly jobId: JobId } | undefined;
}

/** @param runs Oldest first. A result that is already known changes nothing. */
export function withRuns(before: ScheduleResults, record: ScheduleRecord, runs: readonly EndedRun[]): ScheduleResults {
  const byJob = new Map(Object.entries(before.byJob));
  let { failing } = before;
  for (const { jobId, result } of runs) {
    if (byJob.get(jobId) === result) continue;
    byJob.set(jobId, result);
    if (result === 'completed') failing = undefined;
    if (result === 'dead') failing = { failedInRow: (failing?.failedInRow ?? 0) + 1, jobId };
  }
  const named = new Set(record.outcomes.map(jobOf));
  return { ...before, byJob: Object.fromEntries([...byJob].filter(([jobId]) => named.has(jobId))), failing };
}

export function jobOf(outcome: TickOutcome): JobId | undefined {
  if (outcome.kind === 'missed') return undefined;
  return outcome.kind === 'skipped' ? outcome.previousJobId : outcome.jobId;
}
