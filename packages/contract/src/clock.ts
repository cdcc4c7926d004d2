/** Identifies a timer set with `Clock.setTimer`. */
export interface TimerHandle {
  readonly brand?: 'timer';
}

/**
 * The injectable source of time. Wall-clock time (`now`) can jump; use it for `runAtMs` and for display. `monotonicMs`
 * never goes backwards; use it for leases, waits and measurements.
 */
export interface Clock {
  /** Wall-clock time in whole epoch milliseconds. */
  now(): number;
  /** Fractional milliseconds since an arbitrary origin. */
  monotonicMs(): number;
  /**
   * Invokes `call` once, after at least `ms` of monotonic time. With `unref`, the timer does not keep the process
   * alive.
   */
  setTimer(ms: number, call: () => void, unref?: boolean): TimerHandle;
  clearTimer(timer: TimerHandle): void;
}

/** The injectable source of randomness. */
export interface Random {
  /** Returns a uniformly distributed number in [0, 1). */
  fraction(): number;
  /** Returns unpredictable bytes, for ids and salts. */
  bytes(count: number): Uint8Array;
}
