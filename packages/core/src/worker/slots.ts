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
  /** The slots of retired workers, whose handlers count toward this worker's concurrency. */
  readonly #predecessors = new Set<Slots>();
  #successor: Slots | undefined;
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
    let taken = this.#taken;
    for (const predecessor of this.#predecessors) taken += predecessor.#taken;
    return Math.min(this.#concurrency - taken, 2 * this.#concurrency - this.runs.size);
  }

  get #taken(): number {
    return this.#handling + this.#holding.size;
  }

  /** Makes these runs also take up the slots of `successor`, and no longer those of an earlier one. */
  countToward(successor: Slots | undefined): void {
    if (this.#successor !== undefined) this.#successor.#predecessors.delete(this);
    if (successor !== undefined) successor.#predecessors.add(this);
    this.#successor?.wake();
    this.#successor = successor;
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
    this.#successor?.wake();
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }
}
