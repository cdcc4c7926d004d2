import type { LogRecord } from '../../log/log-record.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { decodeRemembered, holdsRequests, visitRequests } from '../../state/records/remembered-record.js';

/**
 * Applies a REMEMBERED record (request ids and dedupe windows) during replay.
 * @throws RecordError
 */
export function restoreRemembered(table: JobTable, record: LogRecord): void {
  const { location } = record;
  if (holdsRequests(record)) visitRequests(record, (at, bytes) => table.requests.restore(record, at, bytes));
  else for (const window of decodeRemembered(record, location).windows) table.keys.restore(window, location);
}
