import type { JobId, JobState, Total } from '../job.js';
import type { JobFilter, StaleReason } from '../job-selection.js';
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
  readonly selection: { readonly ids: readonly JobId[] } | { readonly filter: JobFilter };
}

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
   * Skipped jobs by state, and a retry's stale jobs by reason. `changed` is set at the end and counts planned jobs that
   * ran, were modified or were deleted in the meantime.
   */
  readonly skipped: Readonly<Partial<Record<JobState | 'missing' | 'changed' | StaleReason, number>>>;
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
