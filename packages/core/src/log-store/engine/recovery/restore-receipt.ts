import type { LogRecord } from '../../log/log-record.js';
import { decodeReceipt, receiptSession } from '../../state/records/receipt-record.js';
import type { SessionTable } from '../../state/sessions/session-table.js';

/**
 * Applies a RECEIPT record during replay, if its process is still running.
 * @throws RecordError
 */
export function restoreReceipt(sessions: SessionTable | undefined, record: LogRecord): void {
  if (sessions === undefined || sessions.size === 0) return;
  const session = sessions.get(receiptSession(record));
  if (session === undefined) return;
  const receipt = { ...decodeReceipt(record), location: record.location };
  session.forgetBelow(receipt.keepFrom);
  sessions.apply(session, receipt);
}
