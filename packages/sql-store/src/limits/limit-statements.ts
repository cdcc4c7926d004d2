import type { LeaseKey } from '../rows/lease-rows.js';
import type {
  GroupCountRow,
  LaneFilter,
  LaneJobRow,
  LaneJobsRequest,
  LanePageRequest,
  LaneRow,
  LaneStateRow,
  LeaseGroupRow,
  LimitChanges,
  LimitFactsRequest,
  LimitFactsRow,
} from '../rows/limit-rows.js';
import type { StatementSignature } from '../statement-signature.js';

/**
 * The part of `Statements` that enforces limits. These statements only read and write rows, and decide nothing.
 *
 * In addition, every statement that changes a job with a group must append a wake-up for that group in the same
 * transaction. Only leasing, extending and retention are exempt.
 */
export interface LimitStatements {
  /** Returns no row until the settings of a queue or limiter are first written. */
  limitRevision: StatementSignature<[], { readonly revision: string }>;
  /**
   * Reads up to `wakeupsMax` each of the wake-ups and due lanes of the queues, and `openMax` open lanes of each queue.
   * Jobs are read no earlier than wake-ups. A wake-up in one of the `linked` queues also wakes the closed lanes that
   * its group has in the others.
   */
  laneState: StatementSignature<
    [queues: readonly string[], linked: readonly string[], wakeupsMax: number, openMax: number],
    LaneStateRow
  >;
  /** The lanes of each queue are in order. */
  openLanes: StatementSignature<[pages: readonly LanePageRequest[], filter?: LaneFilter | undefined], LaneRow>;
  /** Makes all lanes of the queues due. */
  resetLanes: StatementSignature<[queueIds: readonly number[]], object>;
  /** The members of each group are read from one snapshot. */
  limitFacts: StatementSignature<[request: LimitFactsRequest], LimitFactsRow>;
  /**
   * Locks the first ready jobs of groups, and possibly later ones, in any order. Skips jobs that are locked, expired or
   * have other names.
   */
  lockLaneJobs: StatementSignature<[lanes: readonly LaneJobsRequest[], names: readonly string[] | null], LaneJobRow>;
  saveLimits: StatementSignature<[changes: LimitChanges], object>;
  /** The queues that have wake-ups. */
  wokenQueues: StatementSignature<[], { readonly name: string }>;
  /** Leaves out the leases that have ended. */
  leaseGroups: StatementSignature<[leases: readonly LeaseKey[]], LeaseKey & LeaseGroupRow>;
  /** The groups of a queue that have members, by descending `waiting` and then by key. */
  groupCounts: StatementSignature<
    [queueId: number, prefix: string, withDead: boolean, onlyDeadHeads: boolean, limit: number],
    GroupCountRow
  >;
}
