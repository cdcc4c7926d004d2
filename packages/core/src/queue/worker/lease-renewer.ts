import {
  type Clock,
  InvalidArgumentError,
  type JobStore,
  type SettleResult,
  StoreClosedError,
  StoreFailedError,
} from '@holdfast/contract';
import { LIMITS } from '../../limits.js';
import type { RunList } from './run-list.js';
import type { RunningJob } from './running-job.js';

export interface LeaseRenewerOptions {
  readonly store: Pick<JobStore, 'extend'> & Partial<Pick<JobStore, 'health'>>;
  readonly clock: Clock;
  readonly leaseMs: number;
  /** Those that hold a lease are kept alive. */
  readonly runs: RunList;
  readonly onLost: (run: RunningJob, why: 'leaseLost' | 'cancelled') => void;
  readonly onError: (error: unknown) => void;
  /** The thread was not free for at least so long; these are at work still. */
  readonly onBlocked: (blockedMs: number, runs: readonly RunningJob[]) => void;
}

/**
 * Keeps the leases of running jobs alive until the store knows how they ended: every third of a lease, one call extends all of them, so a
 * lease survives one call that fails. A running job keeps its process alive by this timer; an idle keeper has none.
 */
export class LeaseRenewer {
  readonly #options: LeaseRenewerOptions;
  #timerSet = false;
  #stopped = false;
  /** The extension of all. */
  #underWay: Promise<void> | undefined;
  /** The time to extend came while an extension was under way. */
  #missed = false;
  #stop: (() => void) | undefined;

  constructor(options: LeaseRenewerOptions) {
    this.#options = options;
  }

  /** A run begins to work. */
  watch(): void {
    if (!this.#timerSet && !this.#stopped) this.#setTimer();
  }

  /** Extends one lease at once, never to less than it has. Throws what the store throws; a lost lease is told through `onLost`. */
  async extend(run: RunningJob, leaseMs = this.#options.leaseMs): Promise<void> {
    if (!(typeof leaseMs === 'number' && leaseMs >= LIMITS.leaseMsMin && leaseMs <= LIMITS.leaseMsMax)) {
      throw new InvalidArgumentError(
        'leaseMs',
        leaseMs,
        `from ${LIMITS.leaseMsMin} to ${LIMITS.leaseMsMax} milliseconds`,
      );
    }
    if (leaseMs > this.#options.leaseMs) {
      run.keepUntil(this.#options.clock.monotonicMs() + leaseMs);
      // The store keeps what it writes last, and an extension of all that began before knows nothing of this one.
      await this.#underWay;
    }
    if (run.working) await this.#extendNow([run]);
  }

  /** The lease is over. @param answer of the store, if it gave one */
  lost(run: RunningJob, answer: SettleResult | undefined): void {
    const why = answer === 'cancelled' ? 'cancelled' : 'leaseLost';
    if (run.loseLease(why)) this.#options.onLost(run, why);
  }

  /** No lease is extended after this. */
  stop(): void {
    this.#stopped = true;
    this.#stop?.();
  }

  #setTimer(): void {
    const { clock, leaseMs } = this.#options;
    this.#timerSet = true;
    const dueAtMs = clock.monotonicMs() + leaseMs / 3;
    const timer = clock.setTimer(leaseMs / 3, () => this.#extendDue(clock.monotonicMs() - dueAtMs));
    this.#stop = () => clock.clearTimer(timer);
  }

  #extendDue(lateMs: number): void {
    this.#timerSet = false;
    const holders = this.#holders();
    // Also where the one that blocked has ended with that.
    if (!this.#stopped && lateMs >= this.#options.leaseMs / 3) {
      this.#options.onBlocked(
        lateMs,
        holders.filter((run) => run.working),
      );
    }
    if (holders.length === 0) return;
    this.#setTimer();
    // A call that hangs is not piled upon. If it is only this process that was blocked meanwhile, its answer comes now and the leases
    // need another extension at once, before the engine is told that this process is alive.
    if (this.#underWay !== undefined) this.#missed = true;
    else this.#extendAll();
  }

  /** Also leases that a handler has made longer: the answer is how it learns that one is lost. */
  #extendAll(): void {
    const holders = this.#holders();
    if (holders.length === 0) return;
    this.#underWay = this.#extendNow(holders)
      .catch(this.#options.onError)
      .finally(() => {
        this.#underWay = undefined;
        const missed = this.#missed;
        this.#missed = false;
        if (missed) this.#extendAll();
      });
  }

  async #extendNow(runs: readonly RunningJob[]): Promise<void> {
    const { store, clock } = this.#options;
    const askedAtMs = clock.monotonicMs();
    const items = runs.map((run) => {
      const { id, token } = run.leased;
      return { id, token, leaseMs: this.#lastingMs(run, askedAtMs) };
    });
    let answers: SettleResult[];
    try {
      answers = await store.extend(items);
    } catch (error) {
      if (error instanceof StoreClosedError) for (const run of runs) this.lost(run, undefined);
      else if (this.#isCutOff(error)) this.#loseOverdue(runs);
      throw error;
    }
    for (const [index, run] of runs.entries()) this.#note(run, answers[index], askedAtMs + items[index]!.leaseMs);
  }

  /**
   * Other failures leave open whether a lease lives: a call without an answer may have extended it, and one that a healthy database refused
   * may have waited for the lock of the handler's own transaction.
   */
  #isCutOff(error: unknown): boolean {
    const isRejected = error instanceof StoreFailedError && error.outcome === 'rejected';
    return isRejected && this.#options.store.health?.().status !== 'open';
  }

  /** A store that this worker cannot reach may serve others, and give them the job. */
  #loseOverdue(runs: readonly RunningJob[]): void {
    const nowMs = this.#options.clock.monotonicMs();
    for (const run of runs) if (run.leaseEndsAtMs <= nowMs) this.lost(run, undefined);
  }

  /** How long a lease is to last from now on: a store takes it as it is told, also where that is less than before. */
  #lastingMs({ keptUntilMs }: RunningJob, nowMs: number): number {
    return Math.min(Math.max(this.#options.leaseMs, keptUntilMs - nowMs), LIMITS.leaseMsMax);
  }

  #note(run: RunningJob, answer: SettleResult | undefined, endsAtMs: number): void {
    if (answer === 'ok') run.leaseEndsAtMs = endsAtMs;
    else this.lost(run, answer);
  }

  /** With those whose handlers are done: their ends may wait behind notes or other calls, for as long as this thread is blocked. */
  #holders(): RunningJob[] {
    return this.#stopped ? [] : [...this.#options.runs].filter((run) => run.holdsLease);
  }
}
