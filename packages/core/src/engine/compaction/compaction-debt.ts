/** What is owed lapses after one to two of these. */
const PERIOD_MS = 250;
/** To move as fast as others write keeps a log at twice its live bytes; twice as fast brings it back there. */
const HASTE_MAX = 2;

/** The live bytes by which compaction is behind what others have written lately. Those who come after a flood do not pay for it. */
export class CompactionDebt {
  #periodFromMs = 0;
  /** Of this period, and of the one before. */
  #recentBytes = 0;
  #earlierBytes = 0;

  get bytes(): number {
    return this.#recentBytes + this.#earlierBytes;
  }

  /** @param haste how many times as fast as others write it should move */
  incur(writtenBytes: number, haste: number, nowMs: number): void {
    if (nowMs >= this.#periodFromMs + PERIOD_MS) {
      this.#periodFromMs = nowMs;
      this.#earlierBytes = this.#recentBytes;
      this.#recentBytes = 0;
    }
    this.#recentBytes += writtenBytes * Math.min(haste, HASTE_MAX);
  }

  /** The recent first, so that nothing of a flood is handed on from period to period. */
  pay(clearedBytes: number): void {
    const recent = Math.min(clearedBytes, this.#recentBytes);
    this.#recentBytes -= recent;
    this.#earlierBytes = Math.max(0, this.#earlierBytes - (clearedBytes - recent));
  }
}
