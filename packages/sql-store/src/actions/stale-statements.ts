/** The statements that find the dead jobs that a bulk retry may skip. See "Superseded jobs" in ../README.md. */
import type { StatementSignature } from '../statement-signature.js';

/** Whether this expression for a `run_meta` has `RunMeta.superseded`. */
export function isSupersededSql(runMeta: string): string {
  return `(((${runMeta}) like '%"superseded":true%') is true)`;
}

/** Adds `RunMeta.superseded` to a `run_meta`, which is null instead of an empty object. */
export function withSupersededSql(runMeta: string): string {
  return `concat('{"superseded":true', coalesce(nullif(concat(',', substr(${runMeta}, 2)), ','), '}'))`;
}

/** Whether the job `j` may have an expiry. Earlier releases recorded it in a header. */
export const HAS_EXPIRY_SQL = `((j.meta like '%"expiresInMs":%' or j.headers like '%expiresInMs=%') is true)`;

interface StaleCandidateRow {
  readonly number: number;
  readonly queue: string;
  readonly group_key: string | null;
  readonly has_expiry: boolean;
  readonly is_superseded: boolean;
}

export interface StaleJobStatements {
  /** Those of these jobs that are dead, and have a dedupe key or an expiry. */
  staleCandidates: StatementSignature<[numbers: readonly number[]], StaleCandidateRow>;
  /**
   * Finds one dead job with a dedupe key or an expiry. A null `queueId` searches all queues except the internal ones.
   * Without a match, the statement reads every dead job of the searched queues.
   */
  anyStaleCandidate: StatementSignature<[queueId: number | null], { readonly number: number }>;
  /** Sets `RunMeta.superseded` for those of these jobs that are completed. Run it before deleting them. */
  recordSuperseded: StatementSignature<[numbers: readonly number[]], object>;
}
