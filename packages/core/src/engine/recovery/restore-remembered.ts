import type { LogRecord } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { decodeRemembered, isPlainRequest } from '../../state/records/remembered-record.js';

/**
 * Applies a REMEMBERED record (request ids and dedupe windows) during replay.
 * @throws RecordError
 */
export function restoreRemembered(table: JobTable, record: LogRecord): void {
  const { location } = record;
  if (isPlainRequest(record)) {
    table.requests.restoreLater(record, location);
    return;
  }
  const { requests, windows } = decodeRemembered(record, location);
  for (const request of requests) table.requests.restore(request, location);
  for (const window of windows) table.keys.restore(window, location);
}
