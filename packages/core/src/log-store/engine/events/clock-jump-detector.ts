import type { Clock } from '@holdfast/contract';

/** Smaller changes are routine corrections by a time service. */
const JUMP_MS_MIN = 1000;

/** Detects jumps of the wall clock by watching its offset from the monotonic clock. */
export class ClockJumpDetector {
  readonly #clock: Clock;
  #distanceMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Discards the baseline; the next check sets a new one. */
  reset(): void {
    this.#distanceMs = undefined;
  }

  /** Returns how far the clock jumped since the last check, in milliseconds: negative if backwards, 0 if it did not. */
  check(): number {
    const clock = this.#clock;
    const beforeMs = clock.monotonicMs();
    const distanceMs = clock.now() - beforeMs;
    // If the thread was suspended between the two readings, the gap would look like a jump.
    if (clock.monotonicMs() - beforeMs >= JUMP_MS_MIN / 2) return 0;
    const byMs = Math.round(distanceMs - (this.#distanceMs ?? distanceMs));
    this.#distanceMs = distanceMs;
    return Math.abs(byMs) < JUMP_MS_MIN ? 0 : byMs;
  }
}
