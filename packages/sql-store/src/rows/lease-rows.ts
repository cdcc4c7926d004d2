import type { EnqueuedRow } from './enqueue-rows.js';
import type { ErrorColumns } from './error-columns.js';

export interface LeaseKey {
  readonly number: number;
  readonly token: number;
}

export interface CompletedLease extends LeaseKey {
  readonly result_text: string | null;
  readonly result_bytes: Uint8Array | null;
  readonly result_size: number;
}

export interface FailedLease extends LeaseKey, ErrorColumns {
  readonly ending: 'backoff' | 'dead' | 'cancel' | 'delay';
  /** Used when `ending` is `delay`. */
  readonly retry_ms: number;
  readonly late_ms: number;
}

export interface ReleasedLease extends LeaseKey {
  readonly delay_ms: number;
}

export interface ExtendedLease extends LeaseKey {
  readonly lease_ms: number;
  /** The number of extensions that were merged into this one. */
  readonly times: number;
}

export interface NoticeFlag {
  /** Set on at least one row if the statement wrote an end notice. */
  readonly has_notice?: boolean;
}

export function hasNotices(rows: readonly NoticeFlag[]): boolean {
  return rows.some(({ has_notice }) => has_notice);
}

export interface SettledRow extends LeaseKey, NoticeFlag {
  readonly queue_id: number;
  /** The first row of an ack may list the queues of all rows, which then need no `queue_id`. */
  readonly queue_ids?: readonly number[];
  /** The time of a release. */
  readonly at_ms?: number;
  /** Milliseconds until the job can start again, or null if it has ended. */
  readonly waits_ms: number | null;
  /** Set on at least one row if a job that ended has a follower. Only a hint to resume it early. */
  readonly is_followed?: boolean;
  /** On the first row, added by `endLeases`: the jobs that corrections have stored. */
  readonly corrected?: readonly EnqueuedRow[];
}

export interface LeaseLockRow extends LeaseKey {
  /** Another transaction holds the row lock, so the lease was left unchanged. */
  readonly is_locked: boolean;
}
