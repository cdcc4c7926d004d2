import type { Decision } from '@holdfast/contract';
import type { ErrorColumns } from '../rows/error-columns.js';
import type { NoticeFlag } from '../rows/lease-rows.js';
import type { StatementSignature } from '../statement-signature.js';

/** The error columns are set for `fail`. */
export interface DecisionRow extends Partial<ErrorColumns> {
  readonly number: number;
  readonly change: Decision['to'];
}

export interface DecidedRow extends NoticeFlag {
  readonly number: number;
  readonly queue_id: number;
  /** For a resumed job, the milliseconds until it can start. Otherwise null. */
  readonly waits_ms: number | null;
}

/**
 * The part of `Statements` that applies `Commit.decide`. It acts on two kinds of jobs:
 * - *Suspended by a commit*: a suspended row in `scheduled` that is not `keyed`. A follower always is.
 * - *Failed*: a dead row in `ended` with 0 attempts. Its error is a row in `attempt` whose token and attempt are 0.
 */
export interface DecisionStatements {
  /**
   * Applies decisions on distinct jobs in order, and returns the jobs that it changed. It waits for locked rows. It may
   * miss a job that moves to another table meanwhile, because the caller then repeats that decision.
   */
  decide: StatementSignature<[decisions: readonly DecisionRow[]], DecidedRow>;
}
