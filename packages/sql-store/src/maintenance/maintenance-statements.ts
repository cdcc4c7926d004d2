import type { LeaseKey } from '../rows/lease-rows.js';
import type { StatementSignature } from '../statement-signature.js';

/** The part of `Statements` that the sweep uses to promote jobs, expire leases and apply retention. */
export interface MaintenanceStatements {
  /** When the next maintenance is due. It runs often, so it must read only indexes and small tables. */
  look: StatementSignature<[], DueWorkRow>;
  /** Makes due jobs ready. Expired jobs are left to `expireJobs`. */
  promote: StatementSignature<[limit: number], { readonly queue_id: number; readonly count: number }>;
  /** Locks and returns the leases that are past their deadline. */
  overdueLeases: StatementSignature<[limit: number], OverdueRow>;
  /** Adds a batch of ledger rows to the queue counters, and deletes them. */
  fold: StatementSignature<[], BatchRow>;
  /** Runs a batch of dialect-specific cleanup, which keeps the dialect's bookkeeping tables small. */
  catchUp: StatementSignature<[], BatchRow>;
  /** A summary of the ended jobs, by queue and state. */
  endedHeads: StatementSignature<[], OldestEndedRow>;
  /** The oldest jobs beyond the newest `count`. It relies on the counters, which include spared dead jobs. */
  beyondCount: StatementSignature<
    [queueId: number, state: EndedState, count: number, limit: number],
    { readonly number: number }
  >;
  /**
   * The oldest jobs that exceed `ageMs`. With `sparesGroups`, which is only set for dead jobs, this and the next two
   * statements spare the jobs with a group. They always spare the dead members of flows (see `isFlowMemberTag`).
   */
  beyondAge: StatementSignature<
    [queueId: number, state: EndedState, ageMs: number, grainMs: number, limit: number, sparesGroups: boolean],
    { readonly number: number }
  >;
  oldestEnded: StatementSignature<
    [queueId: number, state: EndedState, limit: number, sparesGroups: boolean],
    SizedJobRow
  >;
  /** Adds up the next jobs after an end number. It stops at the last job that ended at least `minAgeMs` ago. */
  measureEnded: StatementSignature<
    [queueId: number, state: EndedState, after: number, limit: number, minAgeMs: number | null, sparesGroups: boolean],
    MeasuredRow
  >;
  /** Reads one snapshot. */
  endedCounts: StatementSignature<[queueId: number, state: EndedState, after: number | null], EndedCountsRow>;
  /** Waits for the lock, which only short transactions of sweeps take. */
  lockRunningTotals: StatementSignature<
    [queueId: number],
    { readonly running_totals: string | null; readonly at_ms: number }
  >;
  /** Also adds to the queue's count of dead jobs that retention has evicted. */
  saveRunningTotals: StatementSignature<[queueId: number, totals: string, evictedDead: number], object>;
  /**
   * The `forget…` statements delete one batch. They must skip locked rows, which an application's transaction can hold
   * for a long time.
   */
  forgetEvents: StatementSignature<[keptMs: number], BatchRow>;
  forgetLeaseExpiries: StatementSignature<[kept: number], BatchRow>;
  forgetThroughput: StatementSignature<[steps: number], BatchRow>;
  forgetAwaited: StatementSignature<[], BatchRow>;
  /** The scopes whose starts, hold and line have expired. */
  forgetScopes: StatementSignature<[], BatchRow>;
  forgetWindows: StatementSignature<[], BatchRow>;
  forgetRequests: StatementSignature<[keptMs: number], BatchRow>;
  /** Deletes a batch of dead groups that have no jobs left. */
  forgetDeaths: StatementSignature<[], BatchRow>;
}

export interface BatchRow {
  /** Whether another batch may remain. */
  readonly more: boolean;
  /** There was work, but other transactions had locked all of it. */
  readonly is_blocked?: boolean;
}

export interface DueWorkRow {
  readonly at_ms: number;
  readonly due_in_ms: number | null;
  readonly lease_ends_in_ms: number | null;
  readonly job_expires_in_ms: number | null;
  readonly to_fold: boolean;
  /** Requests `catchUp` even if there is nothing to fold. */
  readonly to_catch_up?: boolean;
  readonly has_key_checks?: boolean;
  /** Whether a job that is not leased has a correction. */
  readonly has_corrections?: boolean;
}

export interface OverdueRow extends LeaseKey {
  readonly worker: string;
  /** Whether the job holds a dedupe key. */
  readonly keyed: boolean | 0 | 1;
  readonly lease_ms: number;
  readonly at_ms: number;
  readonly late_ms: number;
  readonly attempts: number;
  readonly attempt_limit: number | null;
}

export type EndedState = 'completed' | 'cancelled' | 'dead';

export interface OldestEndedRow {
  readonly queue_id: number;
  readonly name: string;
  readonly state: EndedState;
  /** Of the oldest job. */
  readonly ended_at_ms: number;
  readonly count: number;
  /** The end number of the newest job. */
  readonly last_end: number;
  /** Those of the whole queue, as JSON. */
  readonly running_totals: string | null;
  readonly at_ms: number;
}

export interface SizedJobRow {
  readonly number: number;
  /** The bytes of the payload, the result, the steps and the stream. */
  readonly size: number;
}

export interface MeasuredRow {
  /** The end number of the last job, or 0. */
  readonly through: number;
  /** The number of jobs. Unlike the other figures, it includes spared ones. */
  readonly jobs: number;
  readonly count: number;
  readonly bytes: number;
  /** The size of the largest job. */
  readonly largest: number;
}

export interface EndedCountsRow {
  readonly count: number;
  /** How many jobs have ever left this state. Null for cancelled jobs, which have no lifetime counter. */
  readonly departures: number | null;
  /** How many of the jobs come after the given end number, or 0 without one. */
  readonly newer: number;
}

export interface ForgottenRow {
  readonly count: number;
  /** The number and the size of those jobs that the running total includes. */
  readonly measured: number;
  readonly bytes: number;
}
