import {
  type Clock,
  InvalidArgumentError,
  type JobStore,
  type SettleResult,
  StoreClosedError,
  StoreFailedError,
} from '@holdfast/contract';
import { type BackgroundTask, backgroundTasksOf, STORE_LIMITS } from '@holdfast/contract/internal';
import type { RunningJob } from '../attempts/running-job.js';
import type { RunList } from '../claiming/run-list.js';
import type { LeaseGuard } from './lease-guard.js';

export interface LeaseRenewerOptions {
  readonly store: Pick<JobStore, 'extend' | 'health'>;
  readonly clock: Clock;
  readonly leaseMs: number;
  /** The renewer extends those runs that still hold a lease. */
  readonly runs: RunList;
  readonly guard?: Pick<LeaseGuard, 'renewed' | 'keptUntilMs'> | undefined;
  readonly onLost: (run: RunningJob, why: 'leaseLost' | 'cancelled') => void;
  readonly onError: (error: unknown) => void;
  /** Called when the event loop was blocked for at least `blockedMs`, with the runs that are still working. */
  readonly onBlocked: (blockedMs: number, runs: readonly RunningJob[]) => void;
}

/**
 * Renews the leases of running jobs until their outcomes are stored. One call extends all of them every third of
 * `leaseMs`, so a lease survives one failed call. The timer keeps the process alive while jobs run, and is not set when
 * the worker is idle.
 */
export class LeaseRenewer {
  readonly #options: LeaseRenewerOptions;
  readonly #task: BackgroundTask;
  #timerSet = false;
  #stopped = false;
  /** The pending periodic renewal. */
  #renewal: Promise<void> | undefined;
  /** A renewal came due while the previous one was still pending. */
  #missed = false;
  #stop: (() => void) | undefined;

  constructor(options: LeaseRenewerOptions) {
    this.#options = options;
    this.#task = backgroundTasksOf(options.store).create('lease renewal');
  }

  /** Starts the timer if necessary. Called whenever a run begins. */
  watch(): void {
    if (this.#timerSet || this.#stopped) return;
    this.#setTimer();
    this.#options.guard?.renewed(this.#options.clock.monotonicMs());
  }

  /** Extends leases now, and never shortens one. Store errors are thrown; a lost lease is reported through `onLost`. */
  async extend(runs: readonly RunningJob[], leaseMs = this.#options.leaseMs): Promise<void> {
    if (!(typeof leaseMs === 'number' && leaseMs >= STORE_LIMITS.leaseMsMin && leaseMs <= STORE_LIMITS.leaseMsMax)) {
      throw new InvalidArgumentError(
        'leaseMs',
        leaseMs,
        `a number of milliseconds from ${STORE_LIMITS.leaseMsMin} to ${STORE_LIMITS.leaseMsMax}`,
      );
    }
    if (leaseMs > this.#options.leaseMs) {
      for (const run of runs) run.keepUntil(this.#options.clock.monotonicMs() + leaseMs);
      // The last write wins, so a periodic renewal that is already pending could overwrite the longer lease.
      await this.#renewal;
    }
    const working = runs.filter((run) => run.working);
    if (working.length > 0) await this.#extendNow(working);
  }

  /**
   * Aborts a run whose lease has ended.
   * @param result The store's response, if there was one.
   */
  lost(run: RunningJob, result: SettleResult | undefined): void {
    const why = result === 'cancelled' ? 'cancelled' : 'leaseLost';
    if (run.loseLease(why)) this.#options.onLost(run, why);
  }

  /** Stops the periodic renewal. */
  stop(): void {
    this.#stopped = true;
    this.#stop?.();
    this.#task.reset();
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
    // Reported even if the handler that blocked has finished since.
    if (!this.#stopped && lateMs >= this.#options.leaseMs / 3) {
      this.#options.onBlocked(
        lateMs,
        holders.filter((run) => run.working),
      );
    }
    if (holders.length === 0) {
      this.#task.reset();
      return;
    }
    this.#setTimer();
    // Only one renewal runs at a time. If one is pending, renew again as soon as it returns: after this process was
    // blocked, the leases must be renewed before the engine resumes expiring them.
    if (this.#renewal !== undefined) this.#missed = true;
    else this.#extendAll();
  }

  /** Includes leases that a handler made longer, because the response is how the worker learns that one was lost. */
  #extendAll(): void {
    const holders = this.#holders();
    if (holders.length === 0) return;
    const sentAtMs = this.#options.clock.monotonicMs();
    this.#renewal = this.#extendNow(holders)
      .then(
        () => {
          this.#task.succeeded();
          this.#options.guard?.renewed(sentAtMs);
        },
        (error: unknown) => {
          if (this.#timerSet && !this.#stopped) this.#task.failed(error);
          this.#options.onError(error);
        },
      )
      .finally(() => {
        this.#renewal = undefined;
        const missed = this.#missed;
        this.#missed = false;
        if (missed) this.#extendAll();
      });
  }

  async #extendNow(runs: readonly RunningJob[]): Promise<void> {
    const { store, clock } = this.#options;
    const requestedAtMs = clock.monotonicMs();
    const items = runs.map((run) => {
      const { id, token } = run.leased;
      return { id, token, leaseMs: this.#requiredLeaseMs(run, requestedAtMs) };
    });
    let results: SettleResult[];
    try {
      results = await store.extend(items);
    } catch (error) {
      if (error instanceof StoreClosedError) for (const run of runs) this.lost(run, undefined);
      else if (this.#isUnreachable(error)) this.#loseOverdue(runs);
      throw error;
    }
    for (const [index, run] of runs.entries()) this.#note(run, results[index], requestedAtMs + items[index]!.leaseMs);
  }

  /**
   * Whether the store is certainly unreachable. After other failures the lease may still be valid: a call with an
   * unknown outcome may have extended it, and a healthy database may have timed out on a lock held by the handler's own
   * transaction.
   */
  #isUnreachable(error: unknown): boolean {
    const isRejected = error instanceof StoreFailedError && error.outcome === 'rejected';
    return isRejected && this.#options.store.health().status !== 'open';
  }

  /** Gives up expired leases: other workers may still reach the store and claim those jobs. */
  #loseOverdue(runs: readonly RunningJob[]): void {
    const { clock, guard } = this.#options;
    const nowMs = clock.monotonicMs();
    if (guard !== undefined && guard.keptUntilMs > nowMs) return;
    for (const run of runs) if (run.leaseEndsAtMs <= nowMs) this.lost(run, undefined);
  }

  /**
   * The duration to request. It covers what the handler asked for, because a store would also accept a shorter lease.
   */
  #requiredLeaseMs({ keptUntilMs }: RunningJob, nowMs: number): number {
    return Math.min(Math.max(this.#options.leaseMs, keptUntilMs - nowMs), STORE_LIMITS.leaseMsMax);
  }

  #note(run: RunningJob, result: SettleResult | undefined, endsAtMs: number): void {
    if (result === 'ok') run.leaseEndsAtMs = endsAtMs;
    else this.lost(run, result);
  }

  /**
   * Includes runs whose handlers have finished: their outcomes may be queued behind notes or other calls while the
   * thread is blocked.
   */
  #holders(): RunningJob[] {
    return this.#stopped ? [] : [...this.#options.runs].filter((run) => run.holdsLease);
  }
}
