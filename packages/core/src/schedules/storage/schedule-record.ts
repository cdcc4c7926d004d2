/** The stored form of a schedule. Its field names are part of the storage format: add to them, but never rename one. */
import { hash } from 'node:crypto';
import type { Entry, JobId, Schedule, TickOutcome } from '@holdfast/contract';
import type { TimeRange } from '../calendar/time-ranges.js';
import type { ScheduleDraft } from '../schedule-options.js';
import { readJob, type StoredJob, type StoredJobFields, storedJob } from './stored-job.js';

export interface ScheduleRecord
  extends ScheduleDraft,
    Pick<Schedule, 'declared' | 'createdAtMs' | 'counts' | 'outcomes' | 'actions'> {
  /**
   * `job` as release 0.5.0 or an earlier one stored it. It is written back unchanged, because a process that declares
   * the schedule recognizes it by its hash.
   */
  readonly earlierJob?: StoredJob | undefined;
  /** Stored rather than recalculated, because time zone data differs between versions of Node. */
  readonly nextAtMs?: number | undefined;
  /** The ticks after `nextAtMs` that were still due when their timing was replaced, oldest first. */
  readonly carriedTicks?: readonly number[] | undefined;
  /** When `timing` last began to apply. Its ticks count only if they are later than this. */
  readonly plannedAtMs: number;
  /** The tick that was handled last. The next one is later, unless the schedule is planned again. */
  readonly lastTickAtMs?: number | undefined;
  /** The longest ranges of the last day whose ticks were counted as missed, unless they are in `handledRanges`. */
  readonly missedRanges?: readonly TimeRange[] | undefined;
  /** The ranges whose ticks had been handled when the clock was set back. They are not handled again. */
  readonly handledRanges?: readonly TimeRange[] | undefined;
  /** The previous job, whose state the overlap policy checks. */
  readonly lastJobId?: JobId | undefined;
  /** The jobs that had not ended at the last manual run, newest first. The overlap policy checks them too. */
  readonly earlierJobIds?: readonly JobId[] | undefined;
  /**
   * Jobs that the overlap policy no longer checks, but that may run again, newest first. Most have died, and can be
   * retried. A due tick waits while one of them is ready or running.
   */
  readonly dormantJobIds?: readonly JobId[] | undefined;
  /** The job that was the previous one when the schedule's job name last changed, and its tick. */
  readonly renamedAfter?: { readonly jobId: JobId; readonly tickAtMs: number } | undefined;
  readonly skippedInRow: number;
  readonly paused?: Schedule['paused'] | undefined;
  /** Set while the due tick cannot be handled: when to try again, and the job that it waits for, if any. */
  readonly delayed?: { readonly untilMs: number; readonly jobId?: JobId } | undefined;
}

/** Stands for the id of a job that is enqueued in the same commit as its outcome. `Entry.jobIds` supplies the id. */
export const NEW_JOB: JobId = '';

/** Quoting the queue keeps the schedules of one queue together, whatever characters its name contains. */
export function scheduleId(queue: string, key: string): string {
  return JSON.stringify(queue) + key;
}

/** When a scheduler must next check the schedule, if ever. */
export function dueAtMsOf({ nextAtMs, delayed }: ScheduleRecord): number | undefined {
  return delayed?.untilMs ?? nextAtMs;
}

/** Processes announce it, so every release must compute the same for a stored schedule. */
export function definitionHash(schedule: ScheduleDraft & Pick<ScheduleRecord, 'earlierJob'>): string {
  const { timing, policy, earlierJob } = schedule;
  return hash('sha256', JSON.stringify([timing, policy, earlierJob ?? storedJob(schedule).job]), 'base64url');
}

/** An empty list is not stored. */
export function unlessEmpty<Item>(items: readonly Item[]): readonly Item[] | undefined {
  return items.length === 0 ? undefined : items;
}

export function encodeRecord({ earlierJob, ...record }: ScheduleRecord): string {
  return JSON.stringify({ ...record, ...(earlierJob ? { job: earlierJob } : storedJob(record)) });
}

export function decodeRecord({ value, jobIds }: Entry): ScheduleRecord {
  const { job, jobFacts, ...stored } = JSON.parse(value) as Omit<ScheduleRecord, 'job'> & StoredJobFields;
  return {
    ...stored,
    ...readJob({ job, jobFacts }),
    outcomes: withJobIds(stored.outcomes, jobIds),
    lastJobId: jobIds.at(-1) ?? stored.lastJobId,
    ...(stored.renamedAfter?.jobId === NEW_JOB && { renamedAfter: { ...stored.renamedAfter, jobId: jobIds.at(-1)! } }),
  };
}

/** Replaces each `NEW_JOB`. The outcomes are newest first, and the ids oldest first. */
export function withJobIds(outcomes: readonly TickOutcome[], jobIds: readonly JobId[]): TickOutcome[] {
  let unused = jobIds.length;
  return outcomes.map((outcome) =>
    'jobId' in outcome && outcome.jobId === NEW_JOB ? { ...outcome, jobId: jobIds[--unused]! } : outcome,
  );
}
