/** The limits of a store, and the optional features that it supports. */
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
   * A filter on state, queue, name and id always fills the page if enough jobs match. A complete id is a direct lookup.
   */
  readonly fillsPages?: boolean;
  /** The store supports `JobFilter.text`, and its `errorText` also matches the error class. */
  readonly searchesText?: boolean;
  /** The store supports `JobFilter.flow`, `schedule`, `worker` and `key`. */
  readonly filtersRelations?: boolean;
  /** The store supports `PageRequest.withPayload`. */
  readonly listsPayloads?: boolean;
  /** The store supports `ClaimRequest.exceptNames`. Otherwise, a worker postpones the jobs that it did not ask for. */
  readonly excludesNames?: boolean;
  /** The store supports suspended jobs, decisions and end notices in commits, which flows need. */
  readonly endNotices?: boolean;
  /** The store writes a `deathEntry` when a job dies other than by `fail`, so that a worker can report it. */
  readonly deathNotices?: boolean;
  /** The store applies the `mark` of a commit, so that it does not mistake a job between steps for an unstarted one. */
  readonly jobMarks?: boolean;
  /** The store applies the entries in `RETENTION_NAMESPACE`, which `retention` in `registerQueue` needs. */
  readonly storedRetention?: boolean;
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
