import type { Sweep } from './sweep.js';

/** Prevents a busy loop when due work is locked by another transaction. */
const WAIT_MS_MIN = 5;
/** Work that is due later than this is left to the leader. */
const REQUEST_MS_MAX = 60_000;

export interface SweepSchedulerOptions {
  readonly sweepMs: number;
  readonly sweep: Sweep;
  /** Whether this process is the leader. */
  readonly leads: () => Promise<boolean>;
}

/** Schedules sweeps. The leader runs all maintenance; other processes sweep only when a job they scheduled is due. */
export class SweepScheduler {
  readonly #options: SweepSchedulerOptions;
  #timer: NodeJS.Timeout | undefined;
  #atMs = Number.POSITIVE_INFINITY;
  /** When the earliest job that this process scheduled is due. */
  #requestedAtMs = Number.POSITIVE_INFINITY;
  #running: Promise<void> | undefined;
  #stopped = false;

  constructor(options: SweepSchedulerOptions) {
    this.#options = options;
  }

  start(): void {
    this.#wakeIn(0);
  }

  /** Requests a sweep in `inMs` milliseconds. */
  request(inMs: number): void {
    if (inMs > REQUEST_MS_MAX) return;
    this.#requestedAtMs = Math.min(this.#requestedAtMs, performance.now() + inMs);
    this.#wakeIn(inMs);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    clearTimeout(this.#timer);
    await this.#running;
  }

  #wakeIn(ms: number): void {
    const atMs = performance.now() + Math.max(WAIT_MS_MIN, ms);
    if (this.#stopped || (this.#timer !== undefined && atMs >= this.#atMs)) return;
    clearTimeout(this.#timer);
    this.#atMs = atMs;
    this.#timer = setTimeout(() => this.#wake(), Math.max(WAIT_MS_MIN, ms)).unref();
  }

  #wake(): void {
    this.#timer = undefined;
    if (this.#running !== undefined) {
      this.#wakeIn(WAIT_MS_MIN);
      return;
    }
    this.#running = this.#run().finally(() => {
      this.#running = undefined;
    });
  }

  /** Errors are reported through the store's health, and the next sweep retries. */
  async #run(): Promise<void> {
    const { sweepMs, sweep, leads } = this.#options;
    let nextMs = sweepMs;
    try {
      const isRequested = this.#requestedAtMs <= performance.now();
      if (isRequested) this.#requestedAtMs = Number.POSITIVE_INFINITY;
      const leading = await leads();
      if (leading || isRequested) {
        const dueInMs = await (leading ? sweep.runAll() : sweep.runDue());
        nextMs = Math.min(nextMs, dueInMs);
        // If nothing else is due, `dueInMs` is infinite and no sweep is requested.
        if (!leading) this.request(dueInMs);
      }
    } catch {
      nextMs = sweepMs;
    }
    // An earlier sweep must not postpone a requested one.
    this.#wakeIn(Math.min(nextMs, this.#requestedAtMs - performance.now()));
  }
}
