import type { JobState } from '@holdfast/contract';
import type { CheckedDedupe } from '@holdfast/contract/internal';
import type { NewFactColumns } from './job-facts.js';
import type { SuspensionColumns } from './suspension.js';

export interface NewJobRow extends NewFactColumns {
  readonly queue_id: number;
  readonly name: string;
  readonly priority: number;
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
  readonly dedupe_key: string | null;
  readonly key_for_ms: number | null;
  /** Opens the key's window at once, instead of making the job a holder. See `KeyWindowRow`. */
  readonly key_until?: CheckedDedupe['until'];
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
  /** Null unless the job is leased. */
  readonly token?: number | null;
  /** Null for a leased job. */
  readonly group_key?: string | null;
  /** Holds the job's mark. */
  readonly group_position?: number | null;
  readonly debounced_since_ms?: number | null;
  /** The job is past its expiry, and the next sweep will cancel it. */
  readonly is_expired?: boolean;
}

/**
 * In `key_window`, a key with `until: 'deleted'` ends at `UNTIL_DELETED_MS`, and is open while its job is in the queue
 * and not cancelled. A key with `windowMs` has the negated job number, so that no change of the job affects it.
 */
export interface KeyWindowRow extends KeyRow, Partial<EndedHolderColumns> {
  /** Never negated. */
  readonly number: number;
  /** Null if the job was deleted. A job that is past its expiry counts as cancelled. */
  readonly state?: JobState | null;
  /** Null or absent if the job was deleted. */
  readonly name?: string | null;
  readonly is_until_deleted?: boolean;
  /** The key has `until: 'deleted'`, and is free because its job is past its expiry. */
  readonly is_expired?: boolean;
}

/** What retention needs to know about the job of a window. Only valid if that job has ended. */
export interface EndedHolderColumns {
  readonly queue: string;
  readonly group_key: string | null;
  /** The bytes of its payload and result. */
  readonly size: number;
  readonly ended_at_ms: number;
  readonly at_ms: number;
}

export interface NewRequestRow {
  readonly id: string;
  readonly fingerprint: string;
  readonly jobs: number;
  /** The results of the call, as JSON. */
  readonly answer: string;
}

/** Enqueue calls in which no request id or dedupe key occurs twice. */
export interface NewGroup {
  readonly jobs: readonly NewJobRow[];
  /** The lock names of the dedupe keys. */
  readonly keyNames: readonly string[];
  /** `first` is the index of the request's first job. */
  readonly requests: readonly (Omit<NewRequestRow, 'answer'> & { readonly first: number })[];
  readonly requestKeptMs: number;
  /** A job's id is this, followed by its number in base 36. */
  readonly idPrefix: string;
}
