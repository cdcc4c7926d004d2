import { openSync, writeSync } from 'node:fs';
import process from 'node:process';

/** @typedef {import('../history/history-event.js').HistoryEvent} HistoryEvent */

/** CLOCK_MONOTONIC, which is shared by all processes on the machine. */
export function monotonicMs() {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1000 + nanoseconds / 1e6;
}

/**
 * Records events outside the store's directory. Each line is a single `write`, so it survives a kill.
 * @template [Event=HistoryEvent]
 */
export class Journal {
  #file;
  #lines = 0;
  #endAtLine = Number.POSITIVE_INFINITY;
  /** @type {'kill' | 'exit'} */
  #endBy = 'kill';

  /** @param {string} path */
  constructor(path) {
    this.#file = openSync(path, 'a');
  }

  /** @param {Event} event */
  note(event) {
    writeSync(this.#file, `${JSON.stringify(event)}\n`);
    this.#lines++;
    if (this.#lines < this.#endAtLine) return;
    // EXIT_UNCLOSED in machine/process-plan.ts.
    if (this.#endBy === 'exit') process.exit(7);
    process.kill(process.pid, 'SIGKILL');
  }

  /**
   * Ends this process right after `lines` more lines, between recording a call and making it.
   * @param {number} lines
   * @param {'kill' | 'exit'} by
   */
  endAfter(lines, by) {
    this.#endAtLine = this.#lines + lines;
    this.#endBy = by;
  }
}
