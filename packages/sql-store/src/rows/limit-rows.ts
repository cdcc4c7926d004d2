import type { GroupHead } from '@holdfast/contract';
import type { QueueHeadRow } from './queue-rows.js';

/** The `due_at_ms` of a lane that may be able to run. */
export const LANE_OPEN = 0;
/** The `due_at_ms` of a lane that must be checked again at once. */
export const LANE_DUE = 1;
/** The `due_at_ms` of a lane that only a wake-up can open. */
export const LANE_NEVER_DUE = Number.MAX_SAFE_INTEGER;

export interface LaneKey {
  readonly queue_id: number;
  readonly group_key: string;
}

/** A group that has ready jobs. */
export interface LaneRow extends LaneKey {
  /** No job that the group can start has a better priority. */
  readonly priority: number;
  /** Unique within the queue. Lower turns come first. */
  readonly turn: number;
  /** The number of jobs that the group has started in this turn. */
  readonly started: number;
  readonly due_at_ms: number;
}

interface WakeupKey {
  readonly queue_id: number;
  readonly id: number;
}

/** A group that must be checked again. */
export interface WokenRow extends LaneKey {
  /** This and `number` describe the group's first ready job. Null if it has none. */
  readonly priority: number | null;
  readonly number: number | null;
  /** This and the next two columns are those of the group's lane. Null if it has none. */
  readonly turn: number | null;
  readonly started: number | null;
  readonly due_at_ms: number | null;
}

/** How the lanes of one queue take turns. */
export interface TurnsRow {
  readonly queue_id: number;
  readonly next_turn: number;
  /** The turn of the jobs without a group, which have no lane row because they cause no wake-ups. */
  readonly ungrouped_turn: number | null;
  /** Identifies the settings under which the lanes were last checked. */
  readonly rules_version: string;
  readonly saved_at_ms: number;
}

export interface LaneQueueRow {
  readonly id: number;
  readonly name: string;
  readonly is_paused: boolean;
  readonly turns: TurnsRow | null;
  /** This and the next column describe the first ready job without a group. */
  readonly ungrouped_priority: number | null;
  readonly ungrouped_number: number | null;
  /** When the next closed lane is due, after `at_ms`. */
  readonly next_due_at_ms: number | null;
}

export interface LaneStateRow {
  readonly at_ms: number;
  readonly revision: string | null;
  readonly queues: readonly LaneQueueRow[];
  readonly wakeups: readonly WakeupKey[];
  /** Lanes whose time has come, by that time. */
  readonly due: readonly WokenRow[];
  /** In the order of their first wake-ups. A group may be listed several times. */
  readonly woken: readonly WokenRow[];
  /** The first open lanes of each queue, by priority and turn. */
  readonly open: readonly LaneRow[];
}

/** Asks for the open lanes that follow a priority and turn. */
export interface LanePageRequest extends Pick<LaneRow, 'queue_id' | 'priority' | 'turn'> {
  readonly count: number;
}

/** Lets a page omit the lanes without a ready job of these names. That pays if few groups have such a job. */
export interface LaneFilter {
  readonly names: readonly string[];
  readonly groupsMax: number;
}

export interface ConcurrencyLimits {
  /** The names of the scope locks. */
  readonly locks: readonly string[];
  /** For each queue of the claim, or null if it has no limit. */
  readonly concurrencies: readonly (number | null)[];
  /** The revision of the settings from which these come. */
  readonly revision: string | null;
}

/** The limits of a queue whose groups take turns of one job. */
export interface TurnLimits {
  readonly queue: string;
  /** The name of the queue's scope lock. */
  readonly lock: string;
  /** These are null if there is no limit. */
  readonly concurrency: number | null;
  readonly groupConcurrency: number | null;
  /** The revision of the settings from which these come, and its `laneVersion` for the queue. */
  readonly revision: string | null;
  readonly laneVersion: string;
}

export interface LaneJobsRequest {
  readonly queue_id: number;
  readonly group_key: string | null;
  /** Asks for this job only. */
  readonly number: number | null;
  readonly count: number;
}

export interface LaneJobRow extends QueueHeadRow {
  readonly group_key: string | null;
  readonly cost: number | null;
}

/** The recent starts, the hold and the line of one scope. */
export interface ScopeRow {
  readonly scope_key: string;
  /** `Starts` as JSON. */
  readonly starts: string;
  /** `LinePlace[]`, followed by any `CostPlace[]`, as one JSON array. */
  readonly line: string;
  /** 0 if that is unknown. Release 0.5.0 leaves it unchanged, which can only make a hold seem longer. */
  readonly held_at_ms: number;
  readonly held_until_ms: number;
  /** From this time on, the row can be deleted. */
  readonly expires_at_ms: number;
}

export interface NamedGroup {
  readonly queue: string;
  readonly group_key: string;
}

/** The leases of a group, or of the whole queue if `group_key` is null. */
export interface LeasesRequest {
  readonly queue: string;
  readonly group_key: string | null;
}

/** What the scopes of a leased job have counted. */
export interface LeaseGroupRow extends LeasesRequest {
  readonly cost: number | null;
  readonly leased_at_ms: number;
}

export interface LeaseCountRow {
  readonly leased: number;
  /** The token and the job number of the oldest lease. */
  readonly token: number | null;
  readonly number: number | null;
}

export interface GroupRequest extends NamedGroup {
  /** The jobs among which to find the head. */
  readonly members: 'none' | 'live' | 'liveAndDead';
}

export interface GroupFactsRow {
  /** The best priority of the group's ready jobs. */
  readonly priority: number | null;
  readonly head: GroupHeadRow | null;
}

export interface GroupHeadRow {
  readonly number: number;
  readonly state: GroupHead['state'];
  /** Only meaningful for a ready job. */
  readonly priority: number;
  readonly enqueued_at_ms: number;
}

export interface LimitFactsRequest {
  readonly leases: readonly LeasesRequest[];
  readonly groups: readonly GroupRequest[];
  readonly scopeKeys: readonly string[];
  /** Keys in `LIMITS_NAMESPACE`. */
  readonly entryKeys: readonly string[];
}

export interface LimitFactsRow {
  readonly at_ms: number;
  /** This and `groups` have one row for each request, in order. */
  readonly leases: readonly LeaseCountRow[];
  readonly groups: readonly GroupFactsRow[];
  /** This and `entries` have the rows that exist, in any order. */
  readonly scopes: readonly ScopeRow[];
  readonly entries: readonly { readonly entry_key: string; readonly value: string }[];
}

/** What a transaction writes before it releases its locks. A missing list is empty. */
export interface LimitChanges {
  readonly lanes?: readonly LaneRow[];
  readonly emptyLanes?: readonly LaneKey[];
  readonly turns?: readonly TurnsRow[];
  readonly scopes?: readonly ScopeRow[];
  readonly handledWakeups?: readonly WakeupKey[];
  /** Groups of queues that do not exist are ignored. */
  readonly wakeups?: readonly NamedGroup[];
  /** A new revision of the settings of queues and limiters. */
  readonly revision?: string;
}

export interface GroupCountRow {
  readonly group_key: string;
  readonly waiting: number;
  readonly leased: number;
  /** The number of groups that match, regardless of the limit. */
  readonly total: number;
}
