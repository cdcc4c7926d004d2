import type { EnqueuedRow, KeyRow } from '../rows/enqueue-rows.js';
import type { StatementSignature } from '../statement-signature.js';

/** The part of `Statements` that resumes suspended jobs. See `followers.ts` for the protocol. */
export interface FollowerStatements {
  /** Ends the suspension of these jobs, skipping locked ones. Each keeps its start time and its rank. */
  resumeJobs: StatementSignature<[numbers: readonly number[]], EnqueuedRow>;
  /** Deletes and returns the oldest key checks, skipping locked ones. A key can appear several times. */
  takeKeyChecks: StatementSignature<[limit: number], KeyRow>;
  addKeyChecks: StatementSignature<[keys: readonly KeyRow[]], object>;
}
