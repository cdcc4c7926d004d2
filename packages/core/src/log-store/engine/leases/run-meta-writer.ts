import type { RunMeta } from '@holdfast/contract';
import { type LogRecord, RECORD_HEADER_BYTES, SKIPPABLE } from '../../log/log-record.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { encodeRunMeta, type RunMetaFields, runMetaBodyBytes } from '../../state/records/run-meta-record.js';
import type { Commits } from '../commit/commits.js';

export function runMetaRecordBytes(runMeta: RunMeta | undefined): number {
  return runMeta === undefined ? 0 : RECORD_HEADER_BYTES + runMetaBodyBytes(runMeta);
}

/** Appends a RUN_META to the current frame. The caller applies it to the table. */
export function appendRunMeta(log: Pick<Commits, 'reserve'>, fields: RunMetaFields): LogRecord {
  const record = log.reserve(RECORD.runMeta, runMetaBodyBytes(fields.runMeta), SKIPPABLE);
  encodeRunMeta(record, fields);
  return record;
}
