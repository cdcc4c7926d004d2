/** Names and keys are in the query or body, because they may contain characters that proxies rewrite in a path. */
import type { GroupPage, GroupsRequest, LimitScope } from '../limit-store.js';
import type { GroupLimits, GroupStatus, LimitTarget, QueueLimitStatus } from '../limits.js';
import type { QueuePauseBody, QueueResumeBody } from './routes.js';
import type { ServerTime } from './shared.js';
import type { WaitsForFailingJob } from './why.js';

/** GET limits?queue */
export interface LimitsResponse extends ServerTime, QueueLimitStatus {}

/** POST limits/set (operator): replaces the target's override. */
export interface SetLimitsBody {
  readonly target: LimitTarget;
  /** `null` clears the override. `weight` is allowed only for groups. */
  readonly limits: GroupLimits | null;
  /** The override that the sender has seen, or `null` for none. Any other is not replaced: `CHANGED_MEANWHILE`. */
  readonly expected?: GroupLimits | null;
  /** Allows a new queue whose name looks like a misspelling of an existing one. */
  readonly allowNewQueue?: boolean;
  /** Allows a new group that differs from an existing one only in case, outer spaces or Unicode form. */
  readonly allowNewGroup?: boolean;
  readonly reason?: string;
}

/** POST limits/clearHold (operator): ends the hold that a `RateLimited` error caused. */
export interface ClearHoldBody {
  readonly scope: LimitScope;
  readonly reason?: string;
}

export interface LimitActionResponse extends ServerTime {
  /** False if the target already was in the requested state. */
  readonly changed: boolean;
  /** Suggestions for unknown names that resemble known ones. */
  readonly warnings?: readonly string[];
}

/** GET groups. `limit` defaults to 50. */
export type GroupsQuery = Omit<GroupsRequest, 'limit'> & {
  readonly limit?: number;
  readonly exact?: boolean;
  /** Lists only the ordered groups whose first job is failing. */
  readonly heldByFailingJob?: boolean;
};

/**
 * Groups held by a dead job, paused groups, groups held by a failing job, the largest backlogs, and then groups that
 * only have their own limits.
 */
export interface GroupsResponse extends ServerTime, GroupPage<GroupStatus & WaitsForFailingJob> {
  /** With `exact`: the group whose key is `prefix`, even if it has no jobs. Absent if redaction hides that key. */
  readonly exact?: (GroupStatus & WaitsForFailingJob) | undefined;
}

/** POST groups/pause (operator). Returns a `QueuePauseResponse`. */
export interface GroupPauseBody extends QueuePauseBody {
  readonly group: string;
  /** Allows a new group that differs from an existing one only in case, outer spaces or Unicode form. */
  readonly allowNewGroup?: boolean;
}

/** POST groups/resume (operator). Returns a `QueueResumeResponse`. */
export interface GroupResumeBody extends QueueResumeBody {
  readonly group: string;
}
