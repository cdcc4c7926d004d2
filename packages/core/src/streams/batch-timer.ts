import type { Clock } from '@holdfast/contract';
import type { ContextRunner } from '../runtime/context-runner.js';

const INTERVAL_MS_MIN = 40;
/** With many busy streams the interval grows, so that a process makes at most about 1,800 commits a second. */
const INTERVAL_MS_PER_STREAM = 0.55;

/** Starts the commits of all streams together, so that they share a sync or a transaction. */
export class BatchTimer {
  readonly #clock: Clock;
  readonly #runInContext: ContextRunner;
  readonly #waiting: (() => unknown)[] = [];
  #nextAtMs = 0;

  constructor(clock: Clock, runInContext: ContextRunner) {
    this.#clock = clock;
    this.#runInContext = runInContext;
  }

  /** Calls `save` with the next batch, which starts at once after a quiet interval. */
  add(save: () => unknown): void {
    if (this.#waiting.push(save) > 1) return;
    const delayMs = Math.max(0, this.#nextAtMs - this.#clock.monotonicMs());
    // The commits of other jobs must not run in this handler's async context.
    this.#runInContext(() => this.#clock.setTimer(delayMs, () => this.#start(), true));
  }

  #start(): void {
    const batch = this.#waiting.splice(0);
    this.#nextAtMs = this.#clock.monotonicMs() + Math.max(INTERVAL_MS_MIN, INTERVAL_MS_PER_STREAM * batch.length);
    for (const save of batch) save();
  }
}
