import { BUILT_IN_LEVELS, isSameWork, payloadBytes } from '@holdfast/contract/internal';
import type { ExportedCorrection, ExportedJob } from '@holdfast/contract/moving';
import { backoffColumns, backoffOf, payloadColumns, payloadOf } from '../rows/columns.js';
import { correctedRow, correctionText } from '../rows/correction-rows.js';
import { factColumns, factsOf } from '../rows/job-facts.js';
import type { ExportedCorrectionRow, TableRow } from './movable-rows.js';

/** Adds the latest of a job's corrections, if that would apply when its lease ends. */
export function withCorrection(job: ExportedJob, rows: readonly ExportedCorrectionRow[] = []): ExportedJob {
  const latest = rows.at(-1);
  if (!latest?.correction || job.state !== 'leased' || job.mark === 'working') return job;
  const enqueuedAtMs = latest.called_at_ms;
  const row = correctedRow(latest.correction, enqueuedAtMs, enqueuedAtMs);
  const correction: ExportedCorrection = {
    name: row.name,
    priority: row.priority,
    maxAttempts: row.max_attempts,
    backoff: backoffOf(row),
    payload: payloadOf(row.payload_text, row.payload_bytes),
    ...factsOf(row),
    ...(row.group_key === null ? {} : { group: row.group_key }),
    ...(row.group_position === undefined ? {} : { groupPosition: row.group_position }),
    ...(row.cost === null ? {} : { cost: row.cost }),
    enqueuedAtMs,
    runAtMs: Math.max(row.starts_at_ms ?? 0, enqueuedAtMs),
    ...(row.expires_in_ms === null ? {} : { expiresAtMs: enqueuedAtMs + row.expires_in_ms }),
    keyForMs: row.key_for_ms ?? 0,
  };
  return isSameWork(job, correction) ? job : { ...job, correction };
}

/** The rows of `key_check` for a job. */
export function correctionRows({ number, lease, dedupe, correction }: ExportedJob, queue_id: number): TableRow[] {
  if (correction === undefined || lease === undefined || dedupe === undefined) return [];
  const { payload, enqueuedAtMs, expiresAtMs, keyForMs } = correction;
  const [payload_text, payload_bytes] = payloadColumns(payload);
  const text = correctionText({
    queue_id,
    name: correction.name,
    priority: correction.priority,
    ...backoffColumns(correction.backoff),
    payload_text,
    payload_bytes,
    payload_size: payloadBytes([payload]),
    ...factColumns(correction, correction.levels ?? BUILT_IN_LEVELS, true),
    delay_ms: 0,
    starts_at_ms: correction.runAtMs,
    expires_in_ms: expiresAtMs === undefined ? null : expiresAtMs - enqueuedAtMs,
    dedupe_key: dedupe.key,
    key_for_ms: keyForMs === 0 ? null : keyForMs,
    group_key: correction.group ?? null,
    group_position: correction.groupPosition,
    cost: correction.cost ?? null,
    debounce_ms: null,
    suspended: false,
    notice_tag: null,
  });
  return [{ queue_id, key: dedupe.key, number, token: lease.token, called_at_ms: enqueuedAtMs, correction: text }];
}
