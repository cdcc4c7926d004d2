import type { QueueThroughput } from '@holdfast/contract';

const STEP_MS = 10_000;
const STEPS = 60;

type Counter = 'enqueued' | 'completed' | 'failed';

/** A queue's job counts for the last ten minutes, in ten-second steps. */
export class ThroughputLog {
  #counts = new Map<number, Record<Counter, number>>();
  /** The newest step with a count. */
  #last = 0;

  /** Resets the counts if the wall clock was set back by more than the window. */
  count(what: Counter, atMs: number): void {
    const step = Math.floor(atMs / STEP_MS);
    if (step <= this.#last - STEPS) this.#counts = new Map();
    this.#last = this.#endOf(step);
    const counts = this.#counts.getOrInsertComputed(step, () => ({ enqueued: 0, completed: 0, failed: 0 }));
    counts[what]++;
  }

  /** Returns the window, oldest step first. It ends at `nowMs`, or at a later step that already has counts. */
  read(nowMs: number): QueueThroughput {
    const step = Math.floor(nowMs / STEP_MS);
    const first = this.#endOf(step) - STEPS + 1;
    const isReset = step <= this.#last - STEPS;
    const steps = Array.from({ length: STEPS }, (_, index) => (isReset ? undefined : this.#counts.get(first + index)));
    const series = (what: Counter) => steps.map((counts) => counts?.[what] ?? 0);
    return {
      fromMs: first * STEP_MS,
      stepMs: STEP_MS,
      enqueued: series('enqueued'),
      completed: series('completed'),
      failed: series('failed'),
    };
  }

  #endOf(step: number): number {
    return step <= this.#last && step > this.#last - STEPS ? this.#last : step;
  }
}
