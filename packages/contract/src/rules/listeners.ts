import { realTime } from './real-time.js';

/** A set of event listeners. */
export class Listeners<Event> {
  readonly #listeners = new Set<(event: Event) => void>();

  get size(): number {
    return this.#listeners.size;
  }

  /** @returns a function that removes the listener */
  add(listener: (event: Event) => void): () => void {
    // Wrap the function so that adding it twice creates two listeners.
    const own = (event: Event) => listener(event);
    this.#listeners.add(own);
    return () => void this.#listeners.delete(own);
  }

  /** Calls every listener. An error thrown by one is rethrown as an uncaught exception, as `EventTarget` does. */
  emit(event: Event): void {
    if (this.#listeners.size === 0) return;
    // Iterate over a copy. Otherwise a listener that resubscribes on each event would be called forever.
    for (const listener of [...this.#listeners]) {
      try {
        listener(event);
      } catch (error) {
        realTime.nextTick(() => {
          throw error;
        });
      }
    }
  }
}
