import type { Outcome } from './outcome.js';
import { RunList } from './run-list.js';
import type { RunningJob } from './running-job.js';

/** Tracks a worker's runs and its free capacity. */
export class Slots {
  /** Each run stays here from its claim until the handler has finished and the outcome is stored. */
  readonly runs = new RunList();
  readonly #concurrency: number;
  /** The runs that threw `RateLimited`, until the store has their holds. */
  readonly #holding = new Set<RunningJob>();
  #handling = 0;
  #waiting: (() => void)[] = [];

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
  }

  /** The number of running handlers. One that has lost its lease cannot be stopped, so it keeps its slot. */
  get handling(): number {
    return this.#handling;
  }

  /**
   * A slot is free as soon as its handler finishes, so that settling does not delay the next claim. For backpressure,
   * running and unsettled jobs together are limited to twice the concurrency. A run with a hold keeps its slot, or
   * the next claim could start a job that the hold is meant for.
   */
  get free(): number {
    const taken = this.#handling + this.#holding.size;
    return Math.min(this.#concurrency - taken, 2 * this.#concurrency - this.runs.size);
  }

  begin(run: RunningJob): void {
    this.runs.add(run);
    this.#handling++;
  }

  handled(run: RunningJob, outcome: Outcome): void {
    if (outcome.kind === 'released' && outcome.hold !== undefined) this.#holding.add(run);
    this.#handling--;
    this.wake();
  }

  end(run: RunningJob): void {
    this.runs.delete(run);
    if (this.#holding.size > 0) this.#holding.delete(run);
    this.wake();
  }

  /** Resolves when a handler finishes, a run ends or `wake` is called. */
  changed(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
    });
  }

  async emptied(): Promise<void> {
    while (this.runs.size > 0) await this.changed();
  }

  /** Resolves when the outcomes of all finished handlers are stored. */
  async settled(): Promise<void> {
    while (this.runs.size > this.#handling) await this.changed();
  }

  /** Resolves all pending `changed` promises. */
  wake(): void {
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }
}
