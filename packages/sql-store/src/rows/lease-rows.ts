export interface LeaseKey {
  readonly number: number;
  readonly token: number;
}

export interface CompletedLease extends LeaseKey {
  readonly result_text: string | null;
  readonly result_bytes: Uint8Array | null;
  readonly result_size: number;
}

export interface FailedLease extends LeaseKey {
  readonly ending: 'backoff' | 'dead' | 'cancel' | 'delay';
  /** Where it ends with a delay. */
  readonly retry_ms: number;
  readonly late_ms: number;
  readonly error_class: string;
  readonly error_message: string;
  readonly error_stack: string | null;
  /** What is alike in errors of one kind: see `errorKind`. */
  readonly kind: string;
  readonly kind_message: string;
  readonly kind_frame: string | null;
}

export interface ReleasedLease extends LeaseKey {
  readonly delay_ms: number;
}

export interface ExtendedLease extends LeaseKey {
  readonly lease_ms: number;
  /** So many extensions in one. */
  readonly times: number;
}

export interface SettledRow extends LeaseKey {
  readonly queue_id: number;
  /** Of a job that waits again; null where it came to an end. */
  readonly waits_ms: number | null;
}

export interface LeaseLockRow extends LeaseKey {
  /** By another transaction, so nothing was done to it. */
  readonly is_locked: boolean;
}
