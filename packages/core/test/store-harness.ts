import type { Clock, JobDetail, JobState, JobStore, NewJob, TimerHandle } from '@holdfast/contract';
import { FaultInjector, memoryStore, SeededRandom, type VirtualClock } from '@holdfast/testing';

const ROWS_MAX = 100;

/** A memory store with fault injection, and shortcuts to inspect it. Jobs are indexed in enqueue order. */
export class StoreHarness extends FaultInjector<JobStore> {
  readonly #clock: VirtualClock;
  readonly #idleTimers: ReadonlySet<TimerHandle>;

  constructor(clock: VirtualClock) {
    const idleTimers = new Set<TimerHandle>();
    super(memoryStore({ clock: trackingIdleTimers(clock, idleTimers), random: new SeededRandom(1) }));
    this.#clock = clock;
    this.#idleTimers = idleTimers;
  }

  /** The number of pending timers, not counting the store's background timer for retention and due jobs. */
  get timers(): number {
    return this.#clock.timers - this.#idleTimers.size;
  }

  /** The jobs exactly as they were passed to `enqueue`. */
  get submitted(): NewJob[] {
    return this.callsTo('enqueue').flatMap(([jobs]) => jobs);
  }

  /** The number of items in each call. For `claim`, its limit. */
  batchSizes(method: 'enqueue' | 'claim' | 'ack' | 'release' | 'extend'): number[] {
    return this.callsTo(method).map(([first]) => ('limit' in first ? first.limit : first.length));
  }

  async jobs(): Promise<JobDetail[]> {
    const { rows } = await this.inner.browse({}, { limit: ROWS_MAX });
    return Promise.all(rows.toReversed().map(async ({ id }) => (await this.inner.job(id))!));
  }

  async job(index: number): Promise<JobDetail> {
    return (await this.jobs())[index]!;
  }

  async id(index: number): Promise<string> {
    return (await this.job(index)).id;
  }

  async states(): Promise<JobState[]> {
    return (await this.jobs()).map(({ state }) => state);
  }

  /** When the first lease expires, on the monotonic clock. */
  async leaseEndsAtMs(): Promise<number> {
    const [lease] = await this.inner.leases(1);
    return this.#clock.monotonicMs() + lease!.remainingMs;
  }

  /** Ends all leases without notifying their workers. The jobs become ready again, or dead. */
  async endLeases(state: 'ready' | 'dead'): Promise<void> {
    const leases = await this.inner.leases(ROWS_MAX);
    const error = { class: 'Error', message: 'ended by the test' };
    if (state === 'ready') await this.inner.release(leases);
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    else await this.inner.fail(leases.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  }
}

/** Wraps a clock so that `idleTimers` holds its pending timers that would not keep a process alive. */
function trackingIdleTimers(clock: Clock, idleTimers: Set<TimerHandle>): Clock {
  return {
    now: () => clock.now(),
    monotonicMs: () => clock.monotonicMs(),
    setTimer(ms, call, unref) {
      const timer = clock.setTimer(ms, () => {
        idleTimers.delete(timer);
        call();
      });
      if (unref) idleTimers.add(timer);
      return timer;
    },
    clearTimer(timer) {
      idleTimers.delete(timer);
      clock.clearTimer(timer);
    },
  };
}
