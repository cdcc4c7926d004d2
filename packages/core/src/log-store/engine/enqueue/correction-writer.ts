import { type LogRecord, RECORD_HEADER_BYTES, SKIPPABLE } from '../../log/log-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import type { Commits } from '../commit/commits.js';

export function correctionRecordBytes(body: Uint8Array | undefined): number {
  return body === undefined ? 0 : RECORD_HEADER_BYTES + body.length;
}

/** Appends a CORRECTION to the current frame. The caller applies it to the table. */
export function appendCorrection(log: Pick<Commits, 'reserve'>, body: Uint8Array): LogRecord {
  const record = log.reserve(RECORD.correction, body.length, SKIPPABLE);
  record.buffer.set(body, record.offset);
  return record;
}
