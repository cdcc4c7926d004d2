/**
 * Limits on the finished jobs that a store retains per queue and state. When any limit is exceeded, the jobs that ended
 * first are deleted.
 */
export interface RetentionBounds {
  /** The maximum number of jobs. 0 retains none. */
  readonly count: number;
  /**
   * The maximum wall-clock time since the job ended, rounded up slightly (see `keptUntilMs`), or `null` for no limit.
   */
  readonly ageMs: number | null;
  /** The maximum total size of payloads and results, excluding storage overhead, or `null` for no limit. */
  readonly bytes: number | null;
}

/** The retention limits of one queue. */
export interface QueueRetention {
  readonly completed: RetentionBounds;
  readonly cancelled: RetentionBounds;
  readonly dead: RetentionBounds;
}

/** Limits on the request ids that a store remembers. They apply to the whole store. */
export interface RequestIdBounds {
  /** How long an id is remembered, in wall-clock time. Default: 24 hours. */
  readonly ageMs: number;
  /**
   * The maximum number of ids, up to 80 bytes of memory each on the log store. Beyond it the oldest are dropped before
   * `ageMs`, with a warning. The SQL stores ignore it. Default: 5,000,000.
   */
  readonly count: number;
}

/**
 * Limits on the finished flows and batches of a store. `bytes` counts their graphs, results and errors. A flow is kept
 * beyond these limits while one of its dead jobs is retained.
 */
export interface FlowRetentionOptions {
  /** Includes cancelled flows. Default: 24 hours. */
  readonly completed?: Partial<RetentionBounds>;
  /** Default: 14 days. */
  readonly dead?: Partial<RetentionBounds>;
}

/** The store-wide retention limits, with overrides for individual queues. */
export interface Retention extends QueueRetention {
  readonly queues: Readonly<Record<string, QueueRetention>>;
  /** Absent if the defaults apply. */
  readonly requestIds?: RequestIdBounds;
  /** Omitted limits have their defaults. */
  readonly flows?: FlowRetentionOptions;
}

/** Omitted limits are inherited from the store-wide settings. */
export interface QueueRetentionOptions {
  readonly completed?: Partial<RetentionBounds>;
  readonly cancelled?: Partial<RetentionBounds>;
  readonly dead?: Partial<RetentionBounds>;
}

/**
 * By default, each queue retains its last 1,000 completed and 1,000 cancelled jobs for 24 hours, and its last 100,000
 * dead jobs for 14 days. The limits apply when the store opens, including to jobs that ended earlier. They are
 * saved in the store, and a process that states none follows the saved ones. `{}` restores the defaults.
 */
export interface RetentionOptions extends QueueRetentionOptions {
  readonly queues?: Readonly<Record<string, QueueRetentionOptions>>;
  readonly requestIds?: Partial<RequestIdBounds>;
  readonly flows?: FlowRetentionOptions;
}

/** The retention options of a durable store. */
export interface StoreRetentionOptions {
  /** How many finished jobs are kept, and for how long. Default: what is saved in the store. */
  readonly retention?: RetentionOptions;
  /** Saves `retention` in the store, for all processes. Set it to `false` in a tool. Default: true. */
  readonly saveRetention?: boolean;
}
