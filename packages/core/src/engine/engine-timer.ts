import type { Clock, TimerHandle } from '@holdfast/contract';
import type { Metrics } from './metrics/metrics.js';

/** Node's timers are no more exact. */
const LATE_MS = 1;

/**
 * The engine's one timer. It is set again only when something has to happen sooner; a call that turns out to be too early sets the
 * next one.
 */
export class EngineTimer {
  readonly #clock: Clock;
  readonly #metrics: Metrics;
  readonly #call: () => void;
  #timer: TimerHandle | undefined;
  #atMs = Number.POSITIVE_INFINITY;
  /** From when it counts as late: not before it was set, since work that may be done at once names a time long past. */
  #dueMs = Number.POSITIVE_INFINITY;

  constructor(clock: Clock, metrics: Metrics, call: () => void) {
    this.#clock = clock;
    this.#metrics = metrics;
    this.#call = call;
  }

  /** Calls at this monotonic time or before; Infinity: not at all. */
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

  /** Calls now if it is late. A thread that always finds another message does not come to its timers. */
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
