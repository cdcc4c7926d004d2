import type { JobId, JobState, Total } from '../job.js';
import type { BlockReason, JobFilter, StaleReason } from '../job-selection.js';
import type { AdminRole } from './shared.js';
import type { RedriveOptions } from './steps.js';

/** `drain` cancels all ready and scheduled jobs in a queue. Only `redrive` takes the options. */
export type BulkAction =
  | ({ readonly kind: 'redrive' | 'runNow' | 'cancel' | 'remove' | 'drain' } & RedriveOptions)
  | { readonly kind: 'reschedule'; readonly runAtMs: number }
  | { readonly kind: 'reprioritise'; readonly priority: number }
  | { readonly kind: 'transfer'; readonly queue: string };

/** An action and its jobs: 1 to 1,000 ids, or a filter. For `drain`, the filter must contain only a queue. */
export interface BulkTarget {
  readonly act: BulkAction;
  readonly selection:
    | { readonly ids: readonly JobId[] }
    | {
        readonly filter: JobFilter;
        /** The ids of 1 to 1,000 jobs that are left alone, even if they match. */
        readonly except?: readonly JobId[];
      };
}

/**
 * Why an action skips a job whose state allows it.
 * - `sameQueue`: a job to move is already in that queue.
 * - `step`: a job to run now or reschedule is waiting in a step.
 * - `flow`: it is waiting for other jobs of its flow.
 * - `dedupe`: it is waiting for an earlier job with the same dedupe key.
 * - `expiry`: it would expire before its new time.
 * - `neverStarted`: a job to retry died without an attempt, because a dependency did.
 * - `debounced`: an unfinished or newer job has its debounce key.
 */
export type SkipReason = 'sameQueue' | 'step' | 'flow' | 'dedupe' | 'expiry' | BlockReason;

/** Numbers of skipped jobs, by their state or another reason. `missing` counts unknown ids. */
export type SkipCounts = Readonly<Partial<Record<JobState | 'missing' | SkipReason | StaleReason, number>>>;

/** An action on many jobs, which the server processes in batches. */
export interface BulkOperation extends BulkTarget {
  readonly id: string;
  /** `waiting`: not started yet, see `startsAtMs`. `failed`: see `problem`; changes already made are not undone. */
  readonly status: 'waiting' | 'running' | 'paused' | 'done' | 'aborted' | 'failed';
  /** The class and message pattern of the group that the filter's `errorFingerprint` names. */
  readonly errorLabel?: string;
  /** The number of eligible jobs in the plan. */
  readonly planned: number;
  readonly done: number;
  /**
   * The filter `operation:ID` selects the jobs that were changed, as far as they are retained. Absent after a deletion,
   * and if a full disk or an earlier release has left some of them unrecorded.
   */
  readonly jobsRecorded?: true;
  /**
   * For a retry with `jobsRecorded`, in the response to a GET: the jobs that are dead again, which the filter
   * `state:dead operation:ID` selects. One request checks a limited number, so poll while this is a lower bound.
   */
  readonly diedAgain?: Total;
  /**
   * The jobs that were skipped. Only a selection of ids has counts by state. `changed` is set at the end and counts
   * planned jobs that ran, were modified or were deleted in the meantime.
   */
  readonly skipped: SkipCounts & { readonly changed?: number };
  readonly ratePerSecond: number;
  readonly actor: string;
  readonly role: AdminRole;
  readonly reason?: string;
  readonly createdAtMs: number;
  /** The operation starts at this time. Aborting it earlier leaves all jobs unchanged. */
  readonly startsAtMs: number;
  readonly updatedAtMs: number;
  readonly endedAtMs?: number;
  readonly problem?: string;
}
