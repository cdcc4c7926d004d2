import { realTime } from '@holdfast/contract/internal';

const POLL_INTERVAL_MS_MIN = 10;
const POLL_INTERVAL_MS_MAX = 500;
/** By then, waiting claims find the jobs by polling anyway. */
const WATCH_MS_MAX = 60_000;
/**
 * Watching thousands of calls would exhaust the pool, so the rest are left to polling. The middle watch is evicted: the
 * newest may be the last call of all, and under steady load only the oldest live long enough to see a commit.
 */
const WATCHES_MAX = 32;

/** Checks the status of a transaction. `ended` means that it will never commit. */
export type CommitCheck = () => Promise<'open' | 'committed' | 'ended'>;

interface Watch {
  readonly check: CommitCheck;
  readonly committed: () => void;
  readonly untilMs: number;
  timer?: NodeJS.Timeout;
}

/** Polls the application's transactions until they commit, in order to wake the claims that wait for their jobs. */
export class CommitWatch {
  /** Oldest first. */
  readonly #watches = new Set<Watch>();

  watch(check: CommitCheck, committed: () => void): void {
    const middle = this.#watches.size < WATCHES_MAX ? undefined : [...this.#watches][WATCHES_MAX / 2];
    if (middle !== undefined) this.#end(middle);
    const watch = { check, committed, untilMs: realTime.monotonicMs() + WATCH_MS_MAX };
    this.#watches.add(watch);
    this.#checkIn(POLL_INTERVAL_MS_MIN, watch);
  }

  stop(): void {
    for (const watch of this.#watches) this.#end(watch);
  }

  #checkIn(ms: number, watch: Watch): void {
    watch.timer = realTime
      .setTimeout(async () => {
        const status = await watch.check().catch(() => undefined);
        if (status === 'committed') watch.committed();
        const goesOn = status === 'open' && this.#watches.has(watch) && realTime.monotonicMs() < watch.untilMs;
        if (goesOn) this.#checkIn(Math.min(ms * 2, POLL_INTERVAL_MS_MAX), watch);
        else this.#end(watch);
      }, ms)
      .unref();
  }

  #end(watch: Watch): void {
    realTime.clearTimeout(watch.timer);
    this.#watches.delete(watch);
  }
}
