import { realTime } from '@holdfast/contract/internal';
import { PollLoop } from '../connection/poll-loop.js';
import type { RetentionCache } from './retention-cache.js';
import type { Sweep } from './sweep.js';
import type { SweepStages } from './sweep-stages.js';

/** Prevents a busy loop when due work is locked by another transaction. */
const WAIT_MS_MIN = 5;
/** Work that is due later than this is left to the leader. */
const REQUEST_MS_MAX = 60_000;
/** Every process checks for due work this often, because a stuck leader keeps its lock until its session times out. */
const STANDBY_MS = 4000;

export interface SweepSchedulerOptions {
  readonly sweepMs: number;
  readonly sweep: Sweep;
  readonly stages: SweepStages;
  readonly retention: Pick<RetentionCache, 'refreshIfStale'>;
  /** Whether this process is the leader. */
  readonly leads: () => Promise<boolean>;
}

/** Schedules sweeps. The leader runs all maintenance; other processes handle only due jobs and overdue leases. */
export class SweepScheduler {
  readonly #options: SweepSchedulerOptions;
  readonly #loop = new PollLoop({ round: () => this.#run(), waitMsMin: WAIT_MS_MIN });
  /** When the earliest job that this process scheduled is due. */
  #requestedAtMs = Number.POSITIVE_INFINITY;
  #standbyAtMs = realTime.monotonicMs() + STANDBY_MS;

  constructor(options: SweepSchedulerOptions) {
    this.#options = options;
  }

  start(): void {
    this.#loop.wakeIn(0);
  }

  /** Requests a sweep in `inMs` milliseconds. */
  request(inMs: number): void {
    if (inMs > REQUEST_MS_MAX) return;
    this.#requestedAtMs = Math.min(this.#requestedAtMs, realTime.monotonicMs() + inMs);
    this.#loop.wakeIn(inMs);
  }

  stop(): Promise<void> {
    this.#loop.stop();
    return this.#loop.idle();
  }

  async #run(): Promise<number> {
    const { sweepMs, stages } = this.#options;
    const dueInMs = await stages.run('maintenance', () => this.#sweep());
    // An earlier sweep must not postpone a requested one.
    return Math.min(sweepMs, dueInMs ?? sweepMs, this.#requestedAtMs - realTime.monotonicMs());
  }

  /** @returns milliseconds until the next item is due, if there was a sweep */
  async #sweep(): Promise<number | undefined> {
    const { sweep, stages, leads, retention } = this.#options;
    await retention.refreshIfStale();
    const isRequested = this.#requestedAtMs <= realTime.monotonicMs();
    if (isRequested) this.#requestedAtMs = Number.POSITIVE_INFINITY;
    if (await leads()) return sweep.runAll();
    stages.reset();
    if (!isRequested && realTime.monotonicMs() < this.#standbyAtMs) return undefined;
    this.#standbyAtMs = realTime.monotonicMs() + STANDBY_MS;
    const dueInMs = await sweep.runDue();
    if (!isRequested) return undefined;
    // If nothing else is due, `dueInMs` is infinite and no sweep is requested.
    this.request(dueInMs);
    return dueInMs;
  }
}
