import type { JobState } from '@holdfast/contract';
import type { SuspensionColumns } from './suspension.js';

export interface NewJobRow {
  readonly queue_id: number;
  readonly name: string;
  readonly priority: number;
  readonly max_attempts: number | null;
  readonly backoff_base_ms: number;
  readonly backoff_max_ms: number;
  readonly backoff_doubles: boolean;
  readonly backoff_jitter: string;
  readonly backoff_name: string | null;
  readonly payload_text: string | null;
  readonly payload_bytes: Uint8Array | null;
  readonly payload_size: number;
  readonly delay_ms: number;
  /** A time in the past means now. */
  readonly starts_at_ms: number | null;
  readonly expires_in_ms: number | null;
  readonly headers: string | null;
  readonly timeout_ms: number | null;
  readonly dedupe_key: string | null;
  readonly key_for_ms: number | null;
  readonly group_key: string | null;
  /** Null for a cost of 1. */
  readonly cost: number | null;
  /** How long after the first debounced call the job is due at the latest. Null unless the job is debounced. */
  readonly debounce_ms: number | null;
  /** Whether a new job is stored suspended. A replacement ignores it. */
  readonly suspended: boolean;
  /** Stored in the state tables, where it accompanies the job like `group_key`. */
  readonly notice_tag: string | null;
}

export interface EnqueuedRow {
  readonly number: number;
  readonly queue_id: number;
  /** Milliseconds until the job can start. For a suspended job, until `NEVER_MS`. */
  readonly waits_ms: number;
}

export interface KeyRow {
  readonly queue_id: number;
  readonly key: string;
}

export interface KeyHolderRow extends KeyRow, SuspensionColumns {
  readonly number: number;
  readonly state: JobState;
  readonly debounced_since_ms?: number | null;
}

export interface NewRequestRow {
  readonly id: string;
  readonly fingerprint: string;
  readonly jobs: number;
  /** The results of the call, as JSON. */
  readonly answer: string;
}
