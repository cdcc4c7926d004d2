import type { JobId, JobState, Total } from './job.js';

/** A set of jobs that is counted against one limit. A limiter's scope has a `group` if the limiter is `perGroup`. */
export type LimitScope =
  | { readonly kind: 'queue'; readonly queue: string }
  | { readonly kind: 'group'; readonly queue: string; readonly group: string }
  | { readonly kind: 'limiter'; readonly limiter: string; readonly group?: string };

/** Recent starts, oldest first, as alternating times and total costs: `[atMs, cost, atMs, cost, …]`. */
export type Starts = readonly number[];

export interface ScopeUsage {
  /** For a limiter, the leases in all queues that list it. */
  readonly leased: number;
  /** The job with the oldest of these leases. */
  readonly oldestLease?: JobId;
  /** The starts that count against the scope's rate. Empty if it has none. */
  readonly starts: Starts;
  /** Present while the scope is held. */
  readonly heldUntilMs?: number;
  /** Only for a scope of kind `group`. */
  readonly head?: GroupHead;
}

export interface UsageReport {
  readonly usage: readonly ScopeUsage[];
  /** The store's wall-clock time when it read the usage. */
  readonly nowMs: number;
}

/** The first unfinished job of a group in enqueue order. Dead jobs count as unfinished if they hold their group. */
export interface GroupHead {
  readonly id: JobId;
  readonly state: Exclude<JobState, 'completed' | 'cancelled'>;
  readonly enqueuedAtMs: number;
}

export interface GroupsRequest {
  readonly queue: string;
  /**
   * The maximum number of groups to list. Only `queue.groups` has a default; a store requires it.
   * @defaultValue 50
   * @range 1 to 200
   */
  readonly limit: number;
  /**
   * Lists only the groups whose keys start with this text. Holdfast's stores list an exact match first.
   * @range At most 255 bytes
   */
  readonly prefix?: string;
  /**
   * Lists only the ordered groups that a dead job has stopped, which are those whose `head` is dead.
   * @defaultValue `false`
   */
  readonly heldByDeadJob?: boolean;
}

export interface GroupRow {
  readonly group: string;
  /** The number of scheduled and ready jobs. */
  readonly waiting: number;
  readonly leased: number;
  /** Absent if the group has no unfinished job. */
  readonly head?: GroupHead;
}

export interface GroupPage<Row = GroupRow> {
  readonly groups: readonly Row[];
  /** The number of groups that match, regardless of `limit`. */
  readonly total: Total;
}
