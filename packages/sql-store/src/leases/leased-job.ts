import type { LeasedJob } from '@holdfast/contract';
import { payloadOf } from '../rows/columns.js';
import { type JobIds, tokenText } from '../rows/job-ids.js';
import { headersOf } from '../rows/job-rows.js';
import type { ClaimRow } from '../statements.js';

export function leasedJobOf(row: ClaimRow, queue: string, leaseMs: number, jobIds: JobIds): LeasedJob {
  return {
    id: jobIds.id(row.number),
    token: tokenText(row.token),
    queue,
    name: row.name,
    payload: payloadOf(row.payload_text, row.payload_bytes),
    priority: row.priority,
    attempt: row.attempts,
    maxAttempts: row.max_attempts,
    enqueuedAtMs: row.enqueued_at_ms,
    leaseMs,
    ...(row.timeout_ms === null ? {} : { timeoutMs: row.timeout_ms }),
    ...(row.headers === null ? {} : { headers: headersOf(row.headers) }),
    ...(row.backoff_name === null ? {} : { backoffName: row.backoff_name }),
    ...(typeof row.group_key === 'string' ? { group: row.group_key } : {}),
    ...(typeof row.notice_tag === 'string' ? { noticeTag: row.notice_tag } : {}),
  };
}
