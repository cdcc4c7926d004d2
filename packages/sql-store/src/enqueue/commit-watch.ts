const POLL_INTERVAL_MS_MIN = 10;
const LOOK_MS_MAX = 500;
/** Then whoever waits has found the jobs by polling. */
const WATCH_MS_MAX = 60_000;
/**
 * Others are left to polling too: the looks for thousands of calls in one transaction would use up the pool. The one in the middle makes way,
 * since the latest may be the last of all, and under a steady load only the oldest are watched for long enough to see their commit.
 */
const WATCHES_MAX = 32;

/** What became of a transaction, as far as the database can tell; `ended` where it never will be committed. */
export type CommitCheck = () => Promise<'open' | 'committed' | 'ended'>;

interface Watch {
  readonly look: CommitCheck;
  readonly committed: () => void;
  readonly untilMs: number;
  timer?: NodeJS.Timeout;
}

/** Waits for the end of transactions of callers, to wake those who wait for their jobs. */
export class CommitWatch {
  /** The oldest first. */
  readonly #watches = new Set<Watch>();

  watch(look: CommitCheck, committed: () => void): void {
    const middle = this.#watches.size < WATCHES_MAX ? undefined : [...this.#watches][WATCHES_MAX / 2];
    if (middle !== undefined) this.#end(middle);
    const watch = { look, committed, untilMs: performance.now() + WATCH_MS_MAX };
    this.#watches.add(watch);
    this.#lookIn(POLL_INTERVAL_MS_MIN, watch);
  }

  stop(): void {
    for (const watch of this.#watches) this.#end(watch);
  }

  #lookIn(ms: number, watch: Watch): void {
    watch.timer = setTimeout(async () => {
      const status = await watch.look().catch(() => undefined);
      if (status === 'committed') watch.committed();
      const goesOn = status === 'open' && this.#watches.has(watch) && performance.now() < watch.untilMs;
      if (goesOn) this.#lookIn(Math.min(ms * 2, LOOK_MS_MAX), watch);
      else this.#end(watch);
    }, ms).unref();
  }

  #end(watch: Watch): void {
    clearTimeout(watch.timer);
    this.#watches.delete(watch);
  }
}
