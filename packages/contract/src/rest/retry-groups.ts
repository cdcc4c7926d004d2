import type { DeadGroup } from '../dead-group.js';
import type { JobId } from '../job.js';
import type { JobFilter } from '../job-selection.js';
import type { ServerTime } from './shared.js';

/**
 * Retrying jobs whose last errors, or those of their steps, appear to have the same cause. Errors are compared as in a
 * `DeadGroup`, but only by their class and message.
 */
export interface RetryGroup extends Pick<DeadGroup, 'errorClass' | 'count' | 'queues' | 'names'> {
  /** The filter `errorFingerprint` selects the group's jobs by it. */
  readonly fingerprint: string;
  /** One of the jobs, and the summary of its error, redacted. */
  readonly example: { readonly id: JobId; readonly message: string };
  /** When the first of the jobs is due. */
  readonly nextAttemptAtMs: number;
}

/** GET retrying/groups: the groups among the jobs that one request has scanned. */
export interface RetryGroupsResponse extends ServerTime {
  /** Up to 50, largest first. */
  readonly groups: readonly RetryGroup[];
  /** The number of jobs in these and any smaller groups. */
  readonly jobs: number;
  /** The parsed query. With a group's fingerprint, it can be passed to a bulk plan as `selection.filter`. */
  readonly filter: JobFilter;
  /** Continues the scan with other jobs. Add up the groups of all responses by their fingerprints. */
  readonly next?: string;
}
