import type { CorrectionRow, NewCorrectionRow } from '../rows/correction-rows.js';
import type { KeyRow } from '../rows/enqueue-rows.js';
import type { StatementSignature } from '../statement-signature.js';

/** The part of `Statements` that stores and applies corrections. See `corrections.ts` for the protocol. */
export interface CorrectionStatements {
  /** At most one for each job, whose key must be locked. It may delete the job's earlier corrections. */
  addCorrections: StatementSignature<[corrections: readonly NewCorrectionRow[]], object>;
  /** The jobs that have a correction and are not leased. */
  correctedJobs: StatementSignature<[limit: number], KeyRow & { readonly number: number }>;
  latestCorrection: StatementSignature<[number: number], CorrectionRow>;
  deleteCorrections: StatementSignature<[number: number], object>;
}
