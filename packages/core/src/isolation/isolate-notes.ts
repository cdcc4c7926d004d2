import type { Clock, TimerHandle } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { logLineText, progressJson } from '../worker/attempts/note-text.js';
import type { Notes, Thrown } from './isolate-messages.js';
import { toThrown } from './thrown-errors.js';

/** A burst of this many calls is sent without buffering, so that a crash loses none of them. */
export const BURST_MAX = 50;
/** After the burst, at most one message is sent in this interval. */
export const BUFFER_MS = 100;

/** Sends a handler's progress and log lines to its worker, rate-limited so that a call in a tight loop is cheap. */
export class IsolateNotes {
  readonly #clock: Clock;
  readonly #send: (notes: Notes) => void;
  /**
   * Monotonic time from which the next call is sent immediately. Separate for each kind, so that frequent progress does
   * not delay log lines.
   */
  readonly #freeAtMs = { progress: Number.NEGATIVE_INFINITY, log: Number.NEGATIVE_INFINITY };
  #progress: string | undefined;
  #progressError: Thrown | undefined;
  #lines: string[] = [];
  #droppedLines = 0;
  #timer: TimerHandle | undefined;

  constructor(clock: Clock, send: (notes: Notes) => void) {
    this.#clock = clock;
    this.#send = send;
  }

  progress(value: unknown): void {
    try {
      this.#progress = progressJson(value) ?? this.#progress;
    } catch (error) {
      this.#progressError ??= toThrown(error);
    }
    this.#sendOrBuffer('progress');
  }

  log(line: string): void {
    this.#lines.push(logLineText(line));
    if (this.#lines.length > STORE_LIMITS.logLinesMax) {
      this.#lines.shift();
      this.#droppedLines++;
    }
    this.#sendOrBuffer('log');
  }

  /** Sends whatever is buffered. */
  flush(): void {
    if (this.#timer !== undefined) this.#clock.clearTimer(this.#timer);
    this.#timer = undefined;
    if (this.#progress === undefined && this.#progressError === undefined && this.#lines.length === 0) return;
    const notes = { progress: this.#progress, lines: this.#lines, droppedLines: this.#droppedLines };
    const rejected = this.#progressError === undefined ? {} : { progressError: this.#progressError };
    this.#progress = undefined;
    this.#progressError = undefined;
    this.#lines = [];
    this.#droppedLines = 0;
    this.#send({ ...notes, ...rejected });
  }

  /** Checks the clock on every call, because timers do not fire during synchronous work. */
  #sendOrBuffer(call: 'progress' | 'log'): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#freeAtMs[call]) {
      this.#timer ??= this.#clock.setTimer(BUFFER_MS, () => this.flush(), true);
      return;
    }
    // A token bucket: idle time earns up to BURST_MAX immediate calls.
    this.#freeAtMs[call] = Math.max(this.#freeAtMs[call], nowMs - (BURST_MAX - 1) * BUFFER_MS) + BUFFER_MS;
    this.flush();
  }
}
