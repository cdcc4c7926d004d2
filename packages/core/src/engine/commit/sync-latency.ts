/** Assumed latency before the first sync. */
const ASSUMED_MS = 10;
const FAST_MS = 1;
/** A faster sync shrinks the gap between the estimate and its duration to this fraction. */
const DECAY = 0.8;

/** Estimates sync latency. One slow sync raises the estimate immediately; it decays over about a dozen fast ones. */
export class SyncLatency {
  #expectedMs = ASSUMED_MS;

  took(ms: number): void {
    this.#expectedMs = ms >= this.#expectedMs ? ms : ms + (this.#expectedMs - ms) * DECAY;
  }

  get isFast(): boolean {
    return this.#expectedMs < FAST_MS;
  }
}
