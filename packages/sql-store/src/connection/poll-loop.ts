import { realTime } from '@holdfast/contract/internal';
import { outsideTrace } from './tracing.js';

interface PollLoopOptions {
  /** Never rejects. Returns the milliseconds until the next round, or `undefined` to wait for a wake-up. */
  readonly round: () => Promise<number | undefined>;
  /** The shortest delay of the timer. Default 0. */
  readonly waitMsMin?: number;
  /** The time after a round in which wake-ups only accumulate. Default: none. */
  readonly pauseMs?: () => number;
  readonly keepsProcessAlive?: boolean;
}

/** Runs rounds of background queries, one at a time. */
export class PollLoop {
  readonly #options: PollLoopOptions;
  #timer: NodeJS.Timeout | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;
  #running: Promise<void> | undefined;
  #endPause: (() => void) | undefined;
  #isWoken = false;
  #isStopped = false;

  constructor(options: PollLoopOptions) {
    this.#options = options;
  }

  /** Starts a round now, or right after the current one, which may have read too early. */
  wake(): void {
    if (this.#isStopped) return;
    this.#clearTimer();
    this.#isWoken = true;
    this.#running ??= outsideTrace(() => this.#run());
  }

  /** Starts a round in `ms`, unless one is due sooner. */
  wakeIn(ms: number): void {
    const { waitMsMin = 0, keepsProcessAlive = false } = this.#options;
    const waitMs = Math.max(waitMsMin, ms);
    const atMs = realTime.monotonicMs() + waitMs;
    if (this.#isStopped || atMs >= this.#timerAtMs) return;
    this.#clearTimer();
    this.#timerAtMs = atMs;
    this.#timer = realTime.setTimeout(() => {
      this.#clearTimer();
      if (this.#running === undefined) this.wake();
      else this.wakeIn(0);
    }, waitMs);
    if (!keepsProcessAlive) this.#timer.unref();
  }

  /** Whether a round or its pause is in progress. */
  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Whether the loop is waiting for a round that starts within `ms`. */
  isDueWithin(ms: number): boolean {
    return !this.isRunning && this.#timerAtMs <= realTime.monotonicMs() + ms;
  }

  /** Resolves when no round is running. */
  async idle(): Promise<void> {
    await this.#running;
  }

  stop(): void {
    this.#isStopped = true;
    this.#clearTimer();
    this.#endPause?.();
  }

  async #run(): Promise<void> {
    let nextInMs: number | undefined;
    while (this.#isWoken && !this.#isStopped) {
      this.#isWoken = false;
      nextInMs = await this.#options.round();
      if (this.#options.pauseMs !== undefined && !this.#isStopped) await this.#pause(this.#options.pauseMs());
    }
    this.#running = undefined;
    if (nextInMs !== undefined) this.wakeIn(nextInMs);
  }

  async #pause(ms: number): Promise<void> {
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>((resolve) => {
      this.#endPause = resolve;
      timer = realTime.setTimeout(resolve, ms).unref();
    });
    realTime.clearTimeout(timer);
  }

  #clearTimer(): void {
    realTime.clearTimeout(this.#timer);
    this.#timerAtMs = Number.POSITIVE_INFINITY;
  }
}
