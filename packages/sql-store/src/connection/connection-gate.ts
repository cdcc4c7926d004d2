import { realTime } from '@holdfast/contract/internal';

/** Enough for a claim, an ack and one more call. */
const CONNECTIONS_MIN = 3;
const GROW_AFTER_MS = 200;
/** A slow database takes longer to serve a burst, and more connections would not speed it up. */
const BURST_CALLS = 20;
/** The limit falls back to the most connections that were in use during this time. */
const SHRINK_AFTER_MS = 10_000;
const IDLE_CHECK_MS = 2;

/**
 * Limits the calls that hold a pool connection, and raises the limit only when calls keep waiting. A pool would open a
 * connection for each call of a brief burst, such as the background tasks of a process that starts.
 */
export class ConnectionGate {
  readonly #waiting: (() => void)[] = [];
  #limit = CONNECTIONS_MIN;
  #inUse = 0;
  #peak = 0;
  /** The calls that have been admitted since the last time that none was waiting. */
  #admitted = 0;
  #shrinkAtMs = 0;
  #growing: NodeJS.Timeout | undefined;

  async run<Result>(call: () => Promise<Result>): Promise<Result> {
    this.#shrinkIfDue();
    if (this.#inUse < this.#limit) this.#peak = Math.max(this.#peak, ++this.#inUse);
    else {
      if (this.#growing === undefined) this.#growLater();
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    }
    try {
      return await call();
    } finally {
      this.#inUse--;
      this.#admit();
    }
  }

  /** Resolves when no call is in flight. It checks from a timer, so it also waits for a call that follows another. */
  async idle(): Promise<void> {
    while (this.#inUse > 0) await new Promise((resolve) => realTime.setTimeout(resolve, IDLE_CHECK_MS).unref());
  }

  /** Admits all waiting calls if none gets a connection in the meantime, or if they are more than a burst. */
  #growLater(): void {
    const before = this.#admitted;
    this.#growing = realTime.setTimeout(() => {
      const isBurst = this.#admitted > before && this.#admitted + this.#waiting.length < BURST_CALLS;
      if (isBurst) return this.#growLater();
      this.#limit = this.#inUse + this.#waiting.length;
      this.#admit();
    }, GROW_AFTER_MS);
  }

  #admit(): void {
    for (const admit of this.#waiting.splice(0, this.#limit - this.#inUse)) {
      this.#peak = Math.max(this.#peak, ++this.#inUse);
      this.#admitted++;
      admit();
    }
    if (this.#waiting.length > 0) return;
    realTime.clearTimeout(this.#growing);
    this.#growing = undefined;
    this.#admitted = 0;
  }

  #shrinkIfDue(): void {
    const nowMs = realTime.monotonicMs();
    if (nowMs < this.#shrinkAtMs) return;
    this.#limit = Math.max(CONNECTIONS_MIN, this.#peak);
    this.#peak = this.#inUse;
    this.#shrinkAtMs = nowMs + SHRINK_AFTER_MS;
  }
}
