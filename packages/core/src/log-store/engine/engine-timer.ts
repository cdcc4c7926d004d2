import type { Clock, TimerHandle } from '@holdfast/contract';
import type { Metrics } from './metrics/metrics.js';

/** The resolution of Node's timers. */
const LATE_MS = 1;

/**
 * The engine's single timer. It is rescheduled only to fire sooner. If it fires too early, the callback sets it again.
 */
export class EngineTimer {
  readonly #clock: Clock;
  readonly #metrics: Metrics;
  readonly #call: () => void;
  #timer: TimerHandle | undefined;
  #atMs = Number.POSITIVE_INFINITY;
  /**
   * The time from which lateness is measured. Never earlier than the `setFor` call, because work that is ready
   * immediately passes a time far in the past.
   */
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(clock: Clock, metrics: Metrics, call: () => void) {
    this.#clock = clock;
    this.#metrics = metrics;
    this.#call = call;
  }

  /** Fires at this monotonic time or earlier. Infinity stops the timer. */
  setFor(atMs: number): void {
    if (this.#timer !== undefined && this.#atMs <= atMs && atMs !== Number.POSITIVE_INFINITY) return;
    const wasDueMs = this.#dueMs;
    this.stop();
    if (atMs === Number.POSITIVE_INFINITY) return;
    const nowMs = this.#clock.monotonicMs();
    this.#atMs = atMs;
    this.#dueMs = Math.min(wasDueMs, Math.max(atMs, nowMs));
    this.#timer = this.#clock.setTimer(Math.max(0, atMs - nowMs), () => this.#fired(), true);
  }

  /** Fires now if the timer is overdue. A thread that always has another message waiting never runs its timers. */
  catchUp(): void {
    if (this.#timer === undefined || this.#clock.monotonicMs() < this.#atMs + LATE_MS) return;
    this.#clock.clearTimer(this.#timer);
    this.#fired();
  }

  stop(): void {
    if (this.#timer !== undefined) this.#clock.clearTimer(this.#timer);
    this.#timer = undefined;
    this.#atMs = Number.POSITIVE_INFINITY;
    this.#dueMs = Number.POSITIVE_INFINITY;
  }

  #fired(): void {
    this.#metrics.stalled(this.#clock.monotonicMs() - this.#dueMs);
    this.#timer = undefined;
    this.#atMs = Number.POSITIVE_INFINITY;
    this.#dueMs = Number.POSITIVE_INFINITY;
    this.#call();
  }
}
