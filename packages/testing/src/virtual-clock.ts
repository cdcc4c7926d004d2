import type { Clock, TimerHandle } from '@holdfast/contract';
import { optionsOf, readOptions } from '@holdfast/contract/internal';
import { realTurn } from './real-time.js';

interface VirtualTimer extends TimerHandle {
  atMs: number;
  /** See `setWallTimer`. */
  readonly noticeMs?: number;
  readonly order: number;
  readonly call: () => void;
}

export interface VirtualClockOptions {
  /**
   * The initial time, in epoch milliseconds.
   * @defaultValue 1,700,000,000,000
   * @range Any time
   */
  readonly wallMs?: number;
}

const WALL_MS_DEFAULT = 1_700_000_000_000;

/**
 * A clock that moves only when the test advances it. Timers fire by due time, then in the order in which they were set.
 * The wall clock can be changed independently of monotonic time.
 * @example
 * const clock = new VirtualClock();
 * await clock.advance(60_000);
 */
export class VirtualClock implements Clock {
  #monotonicMs = 0;
  #wallOffsetMs: number;
  #timers: VirtualTimer[] = [];
  #order = 0;

  constructor(options: VirtualClockOptions = {}) {
    this.#wallOffsetMs =
      readOptions(optionsOf('new VirtualClock'), options, { wallMs: 'number' }).wallMs ?? WALL_MS_DEFAULT;
  }

  /** The virtual time, in epoch milliseconds. */
  now(): number {
    return Math.floor(this.#wallOffsetMs + this.#monotonicMs);
  }

  /** How far the clock has advanced since it was created. `setWall` does not change it. */
  monotonicMs(): number {
    return this.#monotonicMs;
  }

  /** Calls `call` once the clock has advanced by `ms`. */
  setTimer(ms: number, call: () => void): TimerHandle {
    const timer: VirtualTimer = { atMs: this.#monotonicMs + Math.max(0, ms), order: this.#order++, call };
    this.#timers.push(timer);
    return timer;
  }

  /** Sets a timer that also fires within `noticeMs` of `setWall`, so that its owner need not poll. @internal */
  setWallTimer(ms: number, call: () => void, noticeMs: number): TimerHandle {
    return Object.assign(this.setTimer(ms, call), { noticeMs });
  }

  /** Cancels a timer that `setTimer` has returned. */
  clearTimer(timer: TimerHandle): void {
    this.#timers = this.#timers.filter((other) => other !== timer);
  }

  /** The number of pending timers. */
  get timers(): number {
    return this.#timers.length;
  }

  /** Milliseconds until the next timer, or Infinity if there is none. */
  get nextTimerMs(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...this.#timers.map(({ atMs }) => atMs)) - this.#monotonicMs;
  }

  /** Advances time, firing due timers and letting promises settle after each one. */
  async advance(ms: number): Promise<void> {
    const endMs = this.#monotonicMs + ms;
    await settled();
    while (this.#callNext(endMs)) await settled();
    this.#monotonicMs = endMs;
  }

  /** Advances time synchronously. Due timers fire, but no promise callbacks run in between. */
  advanceNow(ms: number): void {
    const endMs = this.#monotonicMs + ms;
    while (this.#callNext(endMs));
    this.#monotonicMs = endMs;
  }

  /** Simulates a blocked event loop: advances time without firing timers. Overdue timers fire on the next advance. */
  stall(ms: number): void {
    this.#monotonicMs += ms;
  }

  /** Simulates a change of the system clock: moves `now()` forwards or backwards, but not the monotonic time. */
  setWall(byMs: number): void {
    this.#wallOffsetMs += byMs;
    for (const timer of this.#timers) {
      if (timer.noticeMs !== undefined) timer.atMs = Math.min(timer.atMs, this.#monotonicMs + timer.noticeMs);
    }
  }

  /** Discards all timers, as a process exit would. */
  dropTimers(): void {
    this.#timers = [];
  }

  #callNext(endMs: number): boolean {
    const due = this.#timers.filter(({ atMs }) => atMs <= endMs);
    const next = due.sort((one, other) => one.atMs - other.atMs || one.order - other.order)[0];
    if (next === undefined) return false;
    this.clearTimer(next);
    this.#monotonicMs = Math.max(this.#monotonicMs, next.atMs);
    next.call();
    return true;
  }
}

/** Resolves once all promise callbacks that do not depend on timers or I/O have run. */
export function settled(): Promise<void> {
  return realTurn();
}
