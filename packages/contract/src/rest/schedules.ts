/** The queue and key are in the query or body, because they may contain characters that proxies rewrite in a path. */
import type { JobId, JobState, Total } from '../job.js';
import type { Schedule, ScheduleDetail, ScheduledJobOptions, SchedulesRequest, TickOutcome } from '../schedule.js';
import type { PayloadText, ServerTime } from './shared.js';
import type { MayBeRetrying, WaitsForFailingJob } from './why.js';

/** GET schedules. `keyPrefix` requires `queue`. */
export interface SchedulesQuery extends SchedulesRequest {
  readonly queue?: string;
  /** Only schedules that have warnings. */
  readonly warnings?: boolean;
}

/** What happened to a tick, and to the job that the outcome names, if it names one. */
export type ShownTickOutcome = TickOutcome &
  MayBeRetrying & {
    /** For a deleted job, the state in which it ended, or `missing` if that is unknown. */
    readonly jobState?: JobState | 'missing';
    readonly jobDeleted?: true;
  };

/** A schedule as it appears in lists, without its payload and history. */
export interface ScheduleRow extends Omit<Schedule, 'job' | 'outcomes' | 'actions'>, WaitsForFailingJob {
  readonly jobName: string;
  readonly lastOutcome?: ShownTickOutcome;
}

/** In order of queue and key. */
export interface SchedulesResponse extends ServerTime {
  readonly schedules: readonly ScheduleRow[];
  readonly next?: string;
  readonly total: Total;
}

/** GET schedules/detail */
export interface ScheduleQuery {
  readonly queue: string;
  readonly key: string;
}

/** A schedule with its payload and headers redacted. */
export interface ShownSchedule extends Omit<ScheduleDetail, 'job' | 'outcomes'>, WaitsForFailingJob {
  readonly job: ScheduledJobOptions & { readonly name: string; readonly payload: PayloadText };
  /** The last twenty, newest first. */
  readonly outcomes: readonly ShownTickOutcome[];
}

export interface ScheduleResponse extends ServerTime {
  readonly schedule: ShownSchedule;
}

/** POST schedules/pause, resume (operator), remove (admin) */
export interface ScheduleActionBody extends ScheduleQuery {
  /** Only for `resume`: the pause that the sender has seen. Any other is not ended: `CHANGED_MEANWHILE`. */
  readonly expected?: { readonly sinceMs: number; readonly actor: string } | null;
  readonly reason?: string;
}

export interface ScheduleActionResponse extends ServerTime {
  /** False if the schedule already was in the requested state. */
  readonly changed: boolean;
}

/** POST schedules/runNow (operator), with a `ScheduleActionBody`. Every call enqueues a job. */
export interface ScheduleRunResponse extends ServerTime {
  readonly id: JobId;
}

/** POST schedules/backfill (operator): one job for each tick from `fromMs` up to, but excluding, `toMs`. */
export interface BackfillBody extends ScheduleActionBody {
  readonly fromMs: number;
  readonly toMs: number;
  /** Makes the call safe to retry: the same user, id, schedule and range enqueue the jobs only once. */
  readonly requestId?: string;
}

export interface BackfillResponse extends ServerTime {
  /** The number of jobs, which is the number of ticks in the range. */
  readonly jobs: number;
}
