/** The bounds of a store, and how it differs from others. */
export interface StoreCapabilities {
  /** The kind of store, such as `log`, `memory` or `postgres`. */
  readonly kind: string;
  /** The maximum size of an encoded payload. */
  readonly payloadBytesMax: number;
  /** The maximum number of jobs in one enqueue. */
  readonly enqueueJobsMax: number;
  /** The maximum number of jobs in one claim. */
  readonly claimJobsMax: number;
  /**
   * The store does its work on a local thread, even while the application is blocked. A busy worker then keeps two
   * calls pending, and one that runs a job suspected of crashes leaves no claim waiting.
   */
  readonly hasOwnThread?: boolean;
  /** Present if the store is read-only. Calls that would change data are rejected with StoreReadOnlyError. */
  readonly readOnly?: StoreReadOnly;
}

/** Describes a read-only store. `StoreHealth.asOfMs` gives the time of its data. */
export interface StoreReadOnly {
  /** A human-readable explanation of why the store is read-only and where to make changes instead. */
  readonly because: string;
}
