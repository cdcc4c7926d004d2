/**
 * Estimates the server's time, so that ages and countdowns are correct even if the browser's clock is wrong.
 *
 * Each response gives the offset to within half its round trip. The most precise offset is kept until a response
 * contradicts it.
 */
export class ServerClock {
  #offsetMs = 0;
  #uncertaintyMs = Number.POSITIVE_INFINITY;
  readonly #localNow: () => number;
  readonly #listeners = new Set<() => void>();

  constructor(localNow: () => number) {
    this.#localNow = localNow;
  }

  now(): number {
    return this.#localNow() + this.#offsetMs;
  }

  localNow(): number {
    return this.#localNow();
  }

  /** Converts a browser timestamp to server time. */
  fromLocal(localMs: number): number {
    return localMs + this.#offsetMs;
  }

  /** Calls `listener` whenever the offset changes. Returns a function that unsubscribes. */
  onAdjust(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Updates the offset from a response. `sentAtMs` and `receivedAtMs` are browser timestamps. */
  observe(serverTimeMs: number, sentAtMs: number, receivedAtMs: number): void {
    if (!Number.isFinite(serverTimeMs)) return;
    const uncertaintyMs = Math.max(0, receivedAtMs - sentAtMs) / 2;
    const offsetMs = serverTimeMs - (sentAtMs + uncertaintyMs);
    const contradicted = Math.abs(offsetMs - this.#offsetMs) > uncertaintyMs + this.#uncertaintyMs;
    if (uncertaintyMs > this.#uncertaintyMs && !contradicted) return;
    this.#offsetMs = offsetMs;
    this.#uncertaintyMs = uncertaintyMs;
    for (const listener of this.#listeners) listener();
  }
}

export const serverClock = new ServerClock(() => Date.now());
