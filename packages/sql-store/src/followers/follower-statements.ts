import type { EnqueuedRow, KeyHolderRow, KeyRow } from '../rows/enqueue-rows.js';
import type { StatementSignature } from '../statement-signature.js';

/** The part of `Statements` that resumes suspended jobs. See `followers.ts` for the protocol. */
export interface FollowerStatements {
  /** Ends the suspension of these jobs, skipping locked ones. Each keeps its start time and its rank. */
  resumeJobs: StatementSignature<[numbers: readonly number[]], EnqueuedRow>;
  /** Deletes and returns the oldest key checks, skipping locked ones. A key can appear several times. */
  takeKeyChecks: StatementSignature<[limit: number], KeyRow>;
  addKeyChecks: StatementSignature<[keys: readonly KeyRow[]], object>;
  /** Those of these jobs that are dead and debounced. */
  deadDebounced: StatementSignature<
    [numbers: readonly number[]],
    KeyRow & Pick<KeyHolderRow, 'number' | 'group_key' | 'group_position'> & { readonly queue: string }
  >;
  /** For each key, the newest debounced job after the job `after` that is not cancelled. It may read all newer jobs. */
  newestDebounced: StatementSignature<
    [queueId: number, after: number, keys: readonly string[], ignoresCompleted: boolean],
    { readonly key: string; readonly number: number }
  >;
  /** Makes these jobs, which this transaction has made ready, holders of their dedupe keys. */
  retakeKeys: StatementSignature<[numbers: readonly number[]], object>;
}
