import type { Clock, TimerHandle } from '@holdfast/contract';
import { LIMITS } from '../limits.js';
import { logLineText, progressJson } from '../queue/worker/note-text.js';
import type { Notes, Thrown } from './isolate-messages.js';
import { toThrown } from './thrown-errors.js';

/** So many calls in a row are told one by one, so that a crash takes none of them with it. */
export const AT_ONCE_MAX = 50;
/** Beyond those, one message goes in this time. */
export const GATHER_MS = 100;

/** Brings what a handler tells to its worker, in so few messages that a call for each row of a loop holds up nobody. */
export class IsolateNotes {
  readonly #clock: Clock;
  readonly #tell: (notes: Notes) => void;
  /** On the monotonic clock: from when a call is told at once. Each has its own, so that much progress holds back no line. */
  readonly #freeAtMs = { progress: Number.NEGATIVE_INFINITY, log: Number.NEGATIVE_INFINITY };
  #progress: string | undefined;
  #progressError: Thrown | undefined;
  #lines: string[] = [];
  #droppedLines = 0;
  #timer: TimerHandle | undefined;

  constructor(clock: Clock, tell: (notes: Notes) => void) {
    this.#clock = clock;
    this.#tell = tell;
  }

  progress(value: unknown): void {
    try {
      this.#progress = progressJson(value) ?? this.#progress;
    } catch (error) {
      this.#progressError ??= toThrown(error);
    }
    this.#tellInTime('progress');
  }

  log(line: string): void {
    this.#lines.push(logLineText(line));
    if (this.#lines.length > LIMITS.logLinesMax) {
      this.#lines.shift();
      this.#droppedLines++;
    }
    this.#tellInTime('log');
  }

  /** Tells what is gathered, if anything is. */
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
    this.#tell({ ...notes, ...rejected });
  }

  /** Each call looks at the clock, because no timer runs while a handler computes. */
  #tellInTime(call: 'progress' | 'log'): void {
    const nowMs = this.#clock.monotonicMs();
    if (nowMs < this.#freeAtMs[call]) {
      this.#timer ??= this.#clock.setTimer(GATHER_MS, () => this.flush(), true);
      return;
    }
    // Time without a call is saved up, for AT_ONCE_MAX calls at most.
    this.#freeAtMs[call] = Math.max(this.#freeAtMs[call], nowMs - (AT_ONCE_MAX - 1) * GATHER_MS) + GATHER_MS;
    this.flush();
  }
}
