import { realTime } from '@holdfast/contract/internal';
import { PollLoop } from '../connection/poll-loop.js';
import type { DueWorkRow } from './maintenance-statements.js';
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
  #isLeader = false;
  #polling: Promise<DueWorkRow | undefined> | undefined;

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

  isDueWithin(ms: number): boolean {
    return this.#loop.isDueWithin(ms);
  }

  /** Whether this process would check for due work within `ms`. */
  checksWithin(ms: number): boolean {
    return this.isDueWithin(ms) && (this.#isLeader || this.#standbyAtMs <= realTime.monotonicMs() + ms);
  }

  /** Starts the next round now, with any due work that another query is reading. */
  sweepWith(polling: Promise<DueWorkRow | undefined>): void {
    this.#polling = polling;
    this.#loop.wake();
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
    const row = await this.#polling;
    this.#polling = undefined;
    await retention.refreshIfStale();
    const isRequested = this.#requestedAtMs <= realTime.monotonicMs();
    if (isRequested) this.#requestedAtMs = Number.POSITIVE_INFINITY;
    this.#isLeader = await leads();
    // The poll may have read just before the requested job was due.
    const polled = isRequested ? undefined : row;
    if (this.#isLeader) return sweep.runAll(undefined, polled);
    stages.reset();
    if (!isRequested && !polled && realTime.monotonicMs() < this.#standbyAtMs) return undefined;
    this.#standbyAtMs = realTime.monotonicMs() + STANDBY_MS;
    const dueInMs = await sweep.runDue(polled);
    if (!isRequested) return undefined;
    // If nothing else is due, `dueInMs` is infinite and no sweep is requested.
    this.request(dueInMs);
    return dueInMs;
  }
}
