import type { StoreEvent } from '../store-event.js';

/**
 * One subscription to store events. It ends when the signal is aborted or the consumer stops iterating, even before the
 * first event.
 */
export class Listening {
  isOver = false;
  readonly #signal: AbortSignal | undefined;
  readonly #ended: () => void;

  /** @param ended Called once. It must wake any pending read of the next event. */
  constructor(signal: AbortSignal | undefined, ended: () => void) {
    this.#signal = signal;
    this.#ended = ended;
    signal?.addEventListener('abort', this.end, { once: true });
    if (signal?.aborted) this.end();
  }

  readonly end = (): void => {
    if (this.isOver) return;
    this.isOver = true;
    this.#signal?.removeEventListener('abort', this.end);
    this.#ended();
  };

  /**
   * Wraps the generator so that `return()` takes effect immediately. A bare generator would notice it only at the next
   * event.
   */
  over(events: AsyncGenerator<StoreEvent, undefined>): AsyncIterableIterator<StoreEvent> {
    return {
      [Symbol.asyncIterator]() {
        return this;
      },
      next: () => events.next(),
      return: () => {
        this.end();
        return events.return(undefined);
      },
    };
  }
}
