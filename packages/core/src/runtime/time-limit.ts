import type { Clock, TimerHandle } from '@holdfast/contract';

/** A timer that can be paused and restarted. It fires at most once. */
export class TimeLimit {
  readonly #clock: Clock;
  readonly #ms: number;
  readonly #unref: boolean;
  #onDue: (() => void) | undefined;
  #timer: TimerHandle | undefined;
  #remainingMs: number;
  #resumedAtMs = 0;

  constructor(clock: Clock, ms: number, onDue: () => void, unref = false) {
    this.#clock = clock;
    this.#ms = ms;
    this.#unref = unref;
    this.#onDue = onDue;
    this.#remainingMs = ms;
    this.setPaused(false);
  }

  setPaused(isPaused: boolean): void {
    if (this.#onDue === undefined || isPaused === (this.#timer === undefined)) return;
    const nowMs = this.#clock.monotonicMs();
    if (this.#timer === undefined) {
      this.#resumedAtMs = nowMs;
      this.#timer = this.#clock.setTimer(this.#remainingMs, () => this.#fire(), this.#unref);
    } else {
      this.#remainingMs = Math.max(0, this.#remainingMs - (nowMs - this.#resumedAtMs));
      this.#clock.clearTimer(this.#timer);
      this.#timer = undefined;
    }
  }

  restart(): void {
    const isPaused = this.#timer === undefined;
    this.setPaused(true);
    this.#remainingMs = this.#ms;
    this.setPaused(isPaused);
  }

  clear(): void {
    if (this.#timer !== undefined) this.#clock.clearTimer(this.#timer);
    this.#onDue = undefined;
  }

  #fire(): void {
    const onDue = this.#onDue;
    this.#onDue = undefined;
    onDue?.();
  }
}
