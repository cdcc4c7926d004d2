import type { JobState } from '@holdfast/contract';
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
  /** The end time of the oldest ended job, by queue and state. */
  endedHeads: StatementSignature<[], OldestEndedRow>;
  /**
   * The `beyond…` statements return the oldest ended jobs that exceed a retention limit. With `sparesGroups`, which is
   * only set for dead jobs, they neither return nor count jobs with a group. The same always holds for the dead
   * members of flows (see `isFlowMemberTag`).
   */
  beyondCount: StatementSignature<
    [queueId: number, state: JobState, count: number, limit: number, sparesGroups: boolean],
    { readonly number: number }
  >;
  beyondAge: StatementSignature<
    [queueId: number, state: JobState, ageMs: number, grainMs: number, limit: number, sparesGroups: boolean],
    { readonly number: number }
  >;
  beyondBytes: StatementSignature<
    [queueId: number, state: JobState, bytes: number, limit: number, sparesGroups: boolean],
    { readonly number: number }
  >;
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

/** Whether another batch may remain. */
export interface BatchRow {
  readonly more: boolean;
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
  readonly late_ms: number;
  readonly attempts: number;
  readonly attempt_limit: number | null;
}

export interface OldestEndedRow {
  readonly queue_id: number;
  readonly name: string;
  readonly state: 'completed' | 'cancelled' | 'dead';
  readonly ended_at_ms: number;
  /** With these, retention skips the queues that are within their count, or have not changed. */
  readonly count?: number;
  readonly last_end?: number;
  readonly at_ms: number;
}
