import type { Clock } from '@holdfast/contract';
import type { ContextRunner } from '../../runtime/context-runner.js';

const INTERVAL_MS_MIN = 40;
/** With many busy streams the interval grows, so that a process makes about 1,800 commits a second. */
const INTERVAL_MS_PER_STREAM = 0.55;
/** If streams begin faster than that, a longer interval would only make the next batch larger. */
const INTERVAL_MS_MAX = 200;

/** Starts the commits of all streams together, so that they share a sync or a transaction. */
export class BatchTimer {
  readonly #clock: Clock;
  readonly #runInContext: ContextRunner;
  readonly #waiting = new Map<object, () => unknown>();
  #hasTimer = false;
  #nextAtMs = 0;

  constructor(clock: Clock, runInContext: ContextRunner) {
    this.#clock = clock;
    this.#runInContext = runInContext;
  }

  /** Calls `save` with the next batch, which starts at once after a quiet interval. */
  add(writer: object, save: () => unknown): void {
    this.#waiting.set(writer, save);
    if (this.#hasTimer) return;
    this.#hasTimer = true;
    const delayMs = Math.max(0, this.#nextAtMs - this.#clock.monotonicMs());
    // The commits of other jobs must not run in this handler's async context.
    this.#runInContext(() => this.#clock.setTimer(delayMs, () => this.#start(), true));
  }

  remove(writer: object): void {
    this.#waiting.delete(writer);
  }

  #start(): void {
    const batch = [...this.#waiting.values()];
    this.#waiting.clear();
    this.#hasTimer = false;
    if (batch.length === 0) return;
    const intervalMs = Math.min(INTERVAL_MS_MAX, Math.max(INTERVAL_MS_MIN, INTERVAL_MS_PER_STREAM * batch.length));
    this.#nextAtMs = this.#clock.monotonicMs() + intervalMs;
    for (const save of batch) save();
  }
}
