import type { KeyRow, NewJobRow } from './enqueue-rows.js';
import type { LeaseKey } from './lease-rows.js';

export interface NewCorrectionRow extends KeyRow, LeaseKey {
  /** See `correctionText`. */
  readonly correction: string;
}

/** The job of a correction. If it has a group, its position is drawn at the call. */
export type CorrectedRow = NewJobRow & { readonly group_position?: number | undefined };

export interface CorrectionRow {
  /** Null withdraws the job's earlier corrections. */
  readonly correction: string | null;
  readonly called_at_ms: number;
  readonly at_ms: number;
  /** Whether the job's history has the attempt that was corrected. It has not if it was completed or replaced since. */
  readonly has_attempt: boolean;
}

/** This is a stored format. The payload is in base64, because escaping could make it six times as large. */
export function correctionText({ payload_text, payload_bytes, ...columns }: CorrectedRow): string {
  const payload = (payload_text === null ? Buffer.from(payload_bytes!) : Buffer.from(payload_text)).toString('base64');
  return JSON.stringify({ ...columns, payload, is_text: payload_text !== null });
}

/** The job's row as of `atMs`. Its delay and expiry count from the call. */
export function correctedRow(correction: string, calledAtMs: number, atMs: number): CorrectedRow {
  const { payload, is_text, ...row }: CorrectedRow & { payload: string; is_text: boolean } = JSON.parse(correction);
  const bytes = Buffer.from(payload, 'base64');
  return {
    ...row,
    payload_text: is_text ? bytes.toString() : null,
    payload_bytes: is_text ? null : bytes,
    delay_ms: 0,
    starts_at_ms: row.starts_at_ms ?? calledAtMs + row.delay_ms,
    expires_in_ms: row.expires_in_ms === null ? null : calledAtMs + row.expires_in_ms - atMs,
  };
}
