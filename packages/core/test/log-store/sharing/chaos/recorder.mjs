import { Journal, monotonicMs } from '../../../torture/children/journal.mjs';

/** Records the events of one process, and tracks its calls in flight. */
export class Recorder {
  /** Set before the store is closed. No call may start afterwards. */
  isClosing = false;
  /** @type {Journal<import('./events.js').ChaosEvent>} */
  #journal;
  /** @type {Set<Promise<unknown>>} */
  #inFlight = new Set();

  /**
   * @param {string} name
   * @param {string} path
   */
  constructor(name, path) {
    this.name = name;
    this.#journal = new Journal(path);
  }

  /** @param {import('./events.js').ProcessEvent} event */
  note(event) {
    this.#journal.note({ ...event, process: this.name, atMs: monotonicMs() });
  }

  /** @param {string} text */
  problem(text) {
    this.note({ event: 'problem', text });
  }

  /**
   * Makes a call once, without retries. Resolves to `undefined` if the call fails or the store is closing.
   * @template Result
   * @param {string} name
   * @param {() => Promise<Result>} start
   * @returns {Promise<Result | undefined>}
   */
  async call(name, start) {
    if (this.isClosing) return undefined;
    const call = start();
    this.#inFlight.add(call);
    try {
      return await call;
    } catch (error) {
      const { code, outcome } = /** @type {import('@holdfast/contract').HoldfastError} */ (error);
      const isEndedByClose = this.isClosing && name === 'waitForEnd' && code === 'STORE_CLOSED';
      if (!isEndedByClose) this.problem(`${name} failed with ${code} (${outcome}): ${error}`);
      return undefined;
    } finally {
      this.#inFlight.delete(call);
    }
  }

  /** Resolves when the calls that are in flight now have ended. */
  async callsEnded() {
    await Promise.allSettled(this.#inFlight);
  }
}
