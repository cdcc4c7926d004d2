import { realTime } from '@holdfast/contract/internal';

/** Later times are left to polling, which reports them again. */
const WAIT_MS_MAX = 3_600_000;

/** One timer per queue, for the earliest time at which a rate, hold or pause may let a waiting claim through. */
export class RetryTimers {
  readonly #retry: (queueId: number) => void;
  readonly #timers = new Map<number, { readonly atMs: number; readonly timer: NodeJS.Timeout }>();

  constructor(retry: (queueId: number) => void) {
    this.#retry = retry;
  }

  /** @param atMs on the clock of `realTime.monotonicMs()` */
  request(queueId: number, atMs: number): void {
    const inMs = atMs - realTime.monotonicMs();
    const earlier = this.#timers.get(queueId);
    if (inMs > WAIT_MS_MAX || (earlier !== undefined && earlier.atMs <= atMs)) return;
    realTime.clearTimeout(earlier?.timer);
    const fire = () => {
      this.#timers.delete(queueId);
      this.#retry(queueId);
    };
    this.#timers.set(queueId, { atMs, timer: realTime.setTimeout(fire, Math.max(0, inMs)).unref() });
  }

  stop(): void {
    for (const { timer } of this.#timers.values()) realTime.clearTimeout(timer);
    this.#timers.clear();
  }
}
