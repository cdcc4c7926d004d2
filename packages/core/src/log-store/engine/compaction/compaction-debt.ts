/** Debt expires after one to two periods. */
const PERIOD_MS = 250;
/** Moving as fast as the application writes holds the log at twice its live bytes. Twice as fast shrinks it back. */
export const URGENCY_MAX = 2;

/**
 * The live bytes by which compaction lags behind recent application writes. The debt expires, so that calls made after
 * a burst are not slowed down by it.
 */
export class CompactionDebt {
  #periodFromMs = 0;
  /** Debt of the current period; `#earlierBytes` is that of the previous one. */
  #recentBytes = 0;
  #earlierBytes = 0;

  get bytes(): number {
    return this.#recentBytes + this.#earlierBytes;
  }

  /** @param urgency Target compaction rate, as a multiple of the application's write rate. */
  incur(writtenBytes: number, urgency: number, nowMs: number): void {
    if (nowMs >= this.#periodFromMs + PERIOD_MS) {
      this.#periodFromMs = nowMs;
      this.#earlierBytes = this.#recentBytes;
      this.#recentBytes = 0;
    }
    this.#recentBytes += writtenBytes * Math.min(urgency, URGENCY_MAX);
  }

  /** Pays the current period first, so that the debt of a burst is not carried from period to period. */
  pay(clearedBytes: number): void {
    const recent = Math.min(clearedBytes, this.#recentBytes);
    this.#recentBytes -= recent;
    this.#earlierBytes = Math.max(0, this.#earlierBytes - (clearedBytes - recent));
  }
}
