/**
 * Limits on the finished jobs that a store retains per queue and state. When any limit is exceeded, the jobs that ended
 * first are deleted.
 */
export interface RetentionBounds {
  /**
   * The maximum number of jobs. With 0, none are kept.
   *
   * By default, a queue keeps up to 100,000 completed, 1,000 cancelled and 100,000 dead jobs.
   * @defaultValue Depends on the state
   * @range 0 to 10,000,000
   */
  readonly count: number;
  /**
   * The maximum time since a job ended, or `null` for no limit.
   *
   * By default, completed and cancelled jobs are kept for 24 hours, and dead ones for 180 days. The time is measured by
   * the wall clock. A job can be kept slightly longer, by up to 1% of this time or one minute, whichever is less. The
   * job's `keptUntilMs` includes that extra time.
   * @defaultValue Depends on the state
   * @range 1 ms to 100 years
   */
  readonly ageMs: number | null;
  /**
   * The maximum total size of payloads, results, steps and streams, or `null` for no limit.
   *
   * If you set neither `count` nor `bytes` for completed jobs, a queue keeps the newest 1,000 whatever their size, and
   * more while they all fit in 64 MiB. Otherwise, and for the other states, the default is no limit.
   * @defaultValue Depends on the state
   * @range At least 0
   */
  readonly bytes: number | null;
}

/** The limits that a store applies to the jobs of one queue and state. */
export interface ResolvedBounds extends RetentionBounds {
  /** How many of the newest jobs `bytes` never deletes. Their size still counts toward it. This is not an option. */
  readonly minCount: number;
}

/** The retention limits of one queue. */
export interface QueueRetention {
  readonly completed: ResolvedBounds;
  readonly cancelled: ResolvedBounds;
  readonly dead: ResolvedBounds;
}

/** Limits on the request ids that a store remembers. They apply to the whole store. */
export interface RequestIdBounds {
  /**
   * How long a request id is remembered, by the wall clock.
   * @defaultValue 24 h
   * @range 1 ms to 100 years
   */
  readonly ageMs: number;
  /**
   * The maximum number of request ids. Beyond it, the log store drops the oldest ones early, and logs a warning. The
   * SQL stores ignore it.
   *
   * On the log store, each id takes up to 80 bytes of memory.
   * @defaultValue 5,000,000
   * @range 1 to 50,000,000
   */
  readonly count: number;
}

/**
 * Limits on the finished flows and batches of a store. `bytes` counts their graphs, results and errors. A flow is kept
 * beyond these limits while one of its dead jobs is retained.
 */
export interface FlowRetentionOptions {
  /**
   * The bounds on all completed and cancelled flows and batches.
   * @defaultValue 10,000,000 flows, 24 h
   */
  readonly completed?: Partial<RetentionBounds>;
  /**
   * The bounds on all dead flows and batches.
   * @defaultValue 10,000,000 flows, 180 days
   */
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

/** The retention of a queue. For each bound that a queue omits, it inherits the value of the store. */
export interface QueueRetentionOptions {
  /**
   * The bounds on the completed jobs of a queue.
   * @defaultValue 1,000 jobs, or up to 100,000 within 64 MiB, 24 h
   */
  readonly completed?: Partial<RetentionBounds>;
  /**
   * The bounds on the cancelled jobs of a queue.
   * @defaultValue 1,000 jobs, 24 h
   */
  readonly cancelled?: Partial<RetentionBounds>;
  /**
   * The bounds on the dead jobs of a queue. The dead jobs of a flow are deleted together.
   * @defaultValue 100,000 jobs, 180 days
   */
  readonly dead?: Partial<RetentionBounds>;
}

/**
 * By default, each queue retains completed and cancelled jobs for 24 hours, and dead jobs for 180 days, up to a number
 * that depends on the state. The limits apply when the store opens, including to jobs that ended earlier. They are
 * saved in the store, and a process that states none follows the saved ones. `{}` restores the defaults.
 */
export interface RetentionOptions extends QueueRetentionOptions {
  /**
   * Maps queue names to their own `completed`, `cancelled` and `dead`. See docs/concepts.md#retention.
   *
   * A queue inherits the store's value for each bound that it does not set. The `retention` of `registerQueue` takes
   * precedence over this option.
   */
  readonly queues?: Readonly<Record<string, QueueRetentionOptions>>;
  /**
   * How many request ids the store remembers, and for how long.
   * @defaultValue 5,000,000 ids, 24 h
   */
  readonly requestIds?: Partial<RequestIdBounds>;
  /**
   * The bounds on the finished flows and batches of the whole store.
   *
   * A flow is kept beyond these bounds while one of its dead jobs is retained.
   * @defaultValue 24 h, or 180 days if dead
   */
  readonly flows?: FlowRetentionOptions;
}

/** The retention options of a durable store. */
export interface StoreRetentionOptions {
  /**
   * How many finished jobs are kept, and for how long. See docs/reference/options.md#retention.
   *
   * It also applies to jobs that have already finished. `{}` restores the defaults.
   * @defaultValue As stored
   */
  readonly retention?: RetentionOptions;
  /**
   * Saves `retention` in the store, for all processes. Turn it off in a script that must not change your application's
   * retention.
   * @defaultValue `true`
   */
  readonly saveRetention?: boolean;
}
