/** Syncs up to this long may block the engine thread. */
const FAST_MS = 1;
/** The number of recent syncs that are judged. */
const WINDOW = 16;
/** Some syncs are slow on any disk, such as those that extend the file or commit the file system's journal. */
const SLOW_MAX = 3;
/** A disk that takes this long is stalled or overloaded, and the next sync is likely to be slow too. */
const STALL_MS = 20;

/**
 * Predicts whether the next sync will be fast. Isolated slow syncs are ignored, since they say nothing about the next
 * one. The disk counts as slow at first, after a stall, after two slow syncs in a row, and while slow syncs are common.
 */
export class SyncLatency {
  /** Whether each of the recent syncs was slow, oldest first. */
  readonly #recent: boolean[] = new Array<boolean>(WINDOW).fill(true);
  #slowSyncs = WINDOW;
  #latestMs: number | undefined;

  took(ms: number): void {
    this.#latestMs = ms;
    const isSlow = ms >= FAST_MS;
    if (ms >= STALL_MS) {
      this.#recent.fill(true);
      this.#slowSyncs = WINDOW;
      return;
    }
    this.#slowSyncs += Number(isSlow) - Number(this.#recent.shift());
    this.#recent.push(isSlow);
  }

  get latestMs(): number | undefined {
    return this.#latestMs;
  }

  get isFast(): boolean {
    return this.#slowSyncs <= SLOW_MAX && !(this.#recent[WINDOW - 1] && this.#recent[WINDOW - 2]);
  }
}
