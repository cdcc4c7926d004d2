import { realTime } from '@holdfast/contract/internal';
import { PollLoop } from '../connection/poll-loop.js';

/** The time from a call to its first regular check. The intervals then double. */
const POLL_INTERVAL_MS_MIN = 10;
const POLL_INTERVAL_MS_MAX = 500;
/** The times after a call at which it is also checked, while the application commits before the first regular check. */
const EARLY_CHECKS_MS = [1, 4];
/** The shortest time between two queries, however many transactions there are. */
const PAUSE_MS = 3;
/** By then, waiting claims find the jobs by polling anyway. */
const WATCH_MS_MAX = 60_000;
/**
 * Further calls are left to polling, which bounds the size of a query. The middle watch is evicted: the newest may be
 * the last call of all, and under steady load only the oldest live long enough to see a commit.
 */
const WATCHES_MAX = 32;

/** Checks the status of a transaction. `ended` means that it will never commit. */
export type CommitCheck = () => Promise<'open' | 'committed' | 'ended'>;

interface Watch {
  readonly check: CommitCheck;
  readonly committed: () => void;
  readonly sinceMs: number;
  /** The age of the watch when a check last found the transaction open. */
  openForMs: number;
}

/**
 * Polls the application's transactions until they commit, in order to wake the claims that wait for their jobs. When
 * one is due, all are checked at once, so that `readTogether` can make that one query.
 */
export class CommitWatch {
  /** Oldest first. */
  readonly #watches = new Set<Watch>();
  readonly #loop = new PollLoop({ round: () => this.#checkAll(), waitMsMin: 1 });
  /** Whether the latest transaction had committed by its first regular check. Early checks of long ones are wasted. */
  #areCommitsPrompt = false;
  #isChecking = false;
  #checkedAtMs = Number.NEGATIVE_INFINITY;

  watch(check: CommitCheck, committed: () => void): void {
    const middle = this.#watches.size < WATCHES_MAX ? undefined : [...this.#watches][WATCHES_MAX / 2];
    if (middle !== undefined) this.#watches.delete(middle);
    const watch = { check, committed, sinceMs: realTime.monotonicMs(), openForMs: 0 };
    this.#watches.add(watch);
    if (!this.#isChecking) this.#loop.wakeIn(this.#dueInMs(watch));
  }

  stop(): void {
    this.#loop.stop();
    this.#watches.clear();
  }

  /** @returns the time until the next check, which includes the watches that began in the meantime */
  async #checkAll(): Promise<number | undefined> {
    this.#isChecking = true;
    this.#checkedAtMs = realTime.monotonicMs();
    await Promise.all([...this.#watches].map((watch) => this.#check(watch)));
    this.#isChecking = false;
    return this.#watches.size === 0 ? undefined : Math.min(...[...this.#watches].map((watch) => this.#dueInMs(watch)));
  }

  async #check(watch: Watch): Promise<void> {
    const ageMs = Math.ceil(realTime.monotonicMs() - watch.sinceMs);
    const status = await watch.check().catch(() => undefined);
    if (watch.openForMs < POLL_INTERVAL_MS_MIN) {
      if (status === 'committed') this.#areCommitsPrompt = true;
      else if (ageMs >= POLL_INTERVAL_MS_MIN) this.#areCommitsPrompt = false;
    }
    watch.openForMs = ageMs;
    if (status !== 'open' || ageMs >= WATCH_MS_MAX) this.#watches.delete(watch);
    if (status === 'committed') watch.committed();
  }

  #dueInMs({ sinceMs, openForMs }: Watch): number {
    const dueAtMs = Math.max(sinceMs + this.#nextCheckMs(openForMs), this.#checkedAtMs + PAUSE_MS);
    return Math.ceil(dueAtMs - realTime.monotonicMs());
  }

  /** Returns the age at which a watch is due, given its age at the last check. */
  #nextCheckMs(openForMs: number): number {
    if (openForMs >= POLL_INTERVAL_MS_MIN) {
      return openForMs + Math.min(openForMs + POLL_INTERVAL_MS_MIN, POLL_INTERVAL_MS_MAX);
    }
    const earlyMs = this.#areCommitsPrompt ? EARLY_CHECKS_MS.find((ms) => ms > openForMs) : undefined;
    return earlyMs ?? POLL_INTERVAL_MS_MIN;
  }
}
