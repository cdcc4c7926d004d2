import { within } from './timeouts.js';

/**
 * Makes the transactions of one process that need the same lock wait for each other in memory. In the database they
 * would use up connections, and if the process froze, each in turn would hold the lock until its idle timeout.
 */
export class LockQueue {
  readonly #waitMsMax: number | undefined;
  /** The end of the latest transaction that needs each lock. */
  readonly #latest = new Map<string, Promise<unknown>>();

  /** @param waitMsMax After this long a transaction starts anyway, so that the timeouts of calls do not add up. */
  constructor(waitMsMax?: number) {
    this.#waitMsMax = waitMsMax;
  }

  run<Result>(locks: readonly string[], transaction: () => Promise<Result>): Promise<Result> {
    const earlier = Promise.all(new Set(locks.map((lock) => this.#latest.get(lock))));
    const turn: Promise<unknown> = this.#waitMsMax === undefined ? earlier : within(this.#waitMsMax, earlier);
    const result = turn.then(transaction);
    const forget = (): void => {
      for (const lock of locks) if (this.#latest.get(lock) === ended) this.#latest.delete(lock);
    };
    const ended = result.then(forget, forget);
    for (const lock of locks) this.#latest.set(lock, ended);
    return result;
  }
}
