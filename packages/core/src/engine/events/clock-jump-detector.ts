import type { Clock } from '@holdfast/contract';

/** Less is what a time service corrects all day. */
const JUMP_MS_MIN = 1000;

/** Notices that the wall clock has jumped: it then no longer keeps its distance to the monotonic one. */
export class ClockJumpDetector {
  readonly #clock: Clock;
  #distanceMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The next look is the first again. */
  forget(): void {
    this.#distanceMs = undefined;
  }

  /** @returns how far it has jumped since the last look, below zero for backwards; 0 if it has not */
  look(): number {
    const clock = this.#clock;
    const beforeMs = clock.monotonicMs();
    const distanceMs = clock.now() - beforeMs;
    // A thread that is held up between the two readings would take that for a jump.
    if (clock.monotonicMs() - beforeMs >= JUMP_MS_MIN / 2) return 0;
    const byMs = Math.round(distanceMs - (this.#distanceMs ?? distanceMs));
    this.#distanceMs = distanceMs;
    return Math.abs(byMs) < JUMP_MS_MIN ? 0 : byMs;
  }
}
