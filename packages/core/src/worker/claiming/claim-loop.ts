import { type LeasedJob, StoreClosedError } from '@holdfast/contract';
import { type BackgroundTask, CLAIM_REPLACED, realTime } from '@holdfast/contract/internal';
import { endsWithin, pause, retryPauseMs } from '../../runtime/delays.js';
import type { CrashSuspects } from '../crashes/crash-suspects.js';
import { needsLimitBeforeStart, storeLimits } from '../retries/stored-limit.js';
import { usesParallelClaims, type WorkerPlan } from '../worker-options.js';
import type { HandlerStarts } from './handler-starts.js';
import type { Demand, Lanes } from './lanes.js';
import type { Slots } from './slots.js';

/** The long-poll timeout of a claim. An idle worker makes one call every five minutes. */
const CLAIM_WAIT_MS = 300_000;
/** How often a worker claims while it must not leave a claim waiting. */
const POLL_MS = 50;
const CLOSED_CHECK_MS = 1000;

export interface ClaimLoopParts {
  readonly plan: WorkerPlan;
  readonly slots: Slots;
  readonly lanes: Lanes;
  readonly starts: HandlerStarts;
  readonly suspects: CrashSuspects;
  /** Releases jobs that arrive after the loop was stopped. */
  readonly release: (jobs: readonly LeasedJob[]) => Promise<void>;
  /** Releases a job that has no slot, without an event. */
  readonly handBack: (job: LeasedJob, delayMs?: number) => Promise<unknown>;
  readonly onError: (error: unknown) => void;
  readonly task: BackgroundTask;
  readonly stopped: AbortSignal;
}

/**
 * Claims jobs for free slots until it is stopped. One long-polling claim asks for all lanes that can take a job, so the
 * store decides the order. It is replaced when those lanes change. With `usesParallelClaims` and a backlog, a second
 * claim runs alongside it, each for half of the slots, so that the store serves one half while the other runs.
 */
export class ClaimLoop {
  readonly #parts: ClaimLoopParts;
  /** The sum of the limits of the pending claims. */
  #requested = 0;
  #servingSinceMs: number | undefined;
  #secondClaim: Promise<void> | undefined;
  #spareClaim: Promise<unknown> | undefined;
  /** Aborts the long-polling claim. */
  #waiting = new AbortController();

  constructor(parts: ClaimLoopParts) {
    this.#parts = parts;
    parts.stopped.addEventListener('abort', () => this.#waiting.abort());
  }

  /** When the long-polling claim began, until its jobs have their slots. */
  get servingSinceMs(): number | undefined {
    return this.#servingSinceMs;
  }

  /** Store errors are retried with backoff indefinitely; only a closed store ends the loop. Never rejects. */
  async run(): Promise<void> {
    const unsubscribe = this.#parts.suspects.onStart(() => {
      if (this.#mustPoll) this.restart();
    });
    try {
      await this.#claimUntilStopped();
    } finally {
      unsubscribe();
      await this.#secondClaim;
      await this.#spareClaim;
      this.#parts.task.reset();
    }
  }

  /** Replaces the long-polling claim with one for the slots that are free now. */
  restart(): void {
    this.#waiting.abort(CLAIM_REPLACED);
    this.#waiting = new AbortController();
    this.#parts.slots.wake();
  }

  /** Ends a pending claim first, because its jobs may need the space in the chunks that are about to start. */
  startDueChunks(): void {
    if (this.#servingSinceMs !== undefined) this.restart();
    else this.#parts.lanes.scheduleChunks();
  }

  /** Claims for one slot beyond the concurrency. Never rejects. @returns whether it got a job */
  async claimSpare(like: Pick<LeasedJob, 'queue' | 'name'>): Promise<boolean> {
    const { lanes, slots, onError } = this.#parts;
    const demand = lanes.spareDemand(like);
    if (demand.limit <= 0) return false;
    const claim = this.#claim(demand).catch((error: unknown) => void onError(error));
    this.#spareClaim = claim;
    const { length } = (await claim) ?? [];
    if (length > 0) lanes.scheduleChunks();
    // The claim has changed what the loop may ask for.
    slots.wake();
    return length > 0;
  }

  async #claimUntilStopped(): Promise<void> {
    const { plan, slots, starts, stopped, onError, task } = this.#parts;
    let failures = 0;
    while (!stopped.aborted) {
      // Further jobs could only wait here, whereas another process may be free to run them.
      if (starts.pending !== undefined) {
        await starts.pending;
        continue;
      }
      const demand = this.#demand();
      if (demand.limit <= 0) {
        await (slots.concurrency === 0 ? this.#waitWhilePaused() : slots.changed());
        continue;
      }
      try {
        if (task.hasFailed) {
          // A claim that waits for jobs would take minutes to show that the store has recovered.
          if ((await this.#serve(demand, 0)) > 0) failures = 0;
          task.succeeded();
          continue;
        }
        if (this.#mustPoll) {
          const isIdle = (await this.#serve(demand, 0)) === 0 && !stopped.aborted;
          // The end of a suspect cuts the pause short, so that the next one does not wait for a poll.
          if (isIdle && this.#mustPoll) await endsWithin(plan.clock, POLL_MS, slots.changed());
          continue;
        }
        const requestedAtMs = plan.clock.monotonicMs();
        const { signal } = this.#waiting;
        const count = await this.#serve(demand, CLAIM_WAIT_MS);
        // An empty result that came early counts as a failure, so that a store that does not long-poll cannot cause a
        // busy loop.
        const isNormal = count > 0 || signal.aborted || plan.clock.monotonicMs() - requestedAtMs > CLAIM_WAIT_MS / 2;
        failures = isNormal ? 0 : failures + 1;
        if (count === demand.limit && this.#half <= count) this.#startSecondClaim();
      } catch (error) {
        onError(error);
        if (error instanceof StoreClosedError) return;
        task.failed(error);
        failures++;
      }
      if (failures > 0) await pause(plan.clock, retryPauseMs(failures), stopped);
    }
  }

  /** Like a waiting claim, this keeps the process alive until the store is closed. */
  async #waitWhilePaused(): Promise<void> {
    const { plan, slots, task } = this.#parts;
    // No later claim would clear the failure of the last one.
    task.reset();
    const timer = realTime.setTimeout(() => {
      if (plan.store.health().status !== 'closed') timer.refresh();
    }, CLOSED_CHECK_MS);
    await slots.changed();
    realTime.clearTimeout(timer);
  }

  /** Makes a claim and those that follow from it, and then starts chunks. @returns the size of the first claim */
  async #serve(demand: Demand, waitMs: number): Promise<number> {
    const { plan, lanes, stopped } = this.#parts;
    this.#servingSinceMs = plan.clock.monotonicMs();
    try {
      const claim = this.#claim(demand, waitMs, this.#waiting.signal);
      if (!lanes.isUniform) void this.#restartWhenOutdated(demand, claim);
      const jobs = await claim;
      for (const from of lanes.followUps(demand, jobs)) {
        const next = lanes.demand(this.#unreserved, from);
        if (next.limit > 0 && !stopped.aborted) await this.#claim(next);
      }
      return jobs.length;
    } finally {
      this.#servingSinceMs = undefined;
      lanes.scheduleChunks();
    }
  }

  async #restartWhenOutdated(demand: Demand, claim: Promise<unknown>): Promise<void> {
    const { lanes, slots } = this.#parts;
    let isPending = true;
    const end = (): void => {
      isPending = false;
      slots.wake();
    };
    claim.then(end, end);
    while (isPending && lanes.isCurrent(demand)) await slots.changed();
    if (isPending) this.restart();
  }

  #startSecondClaim(): void {
    const { plan, slots, lanes, stopped } = this.#parts;
    if (!lanes.isUniform || !usesParallelClaims(plan.store, slots.concurrency) || stopped.aborted) return;
    this.#secondClaim ??= this.#claimWhileJobsWait().finally(() => {
      this.#secondClaim = undefined;
      // The slots that the second claim reserved but did not fill are free again.
      slots.wake();
    });
  }

  async #claimWhileJobsWait(): Promise<void> {
    const { slots, starts, stopped, onError } = this.#parts;
    try {
      while (!stopped.aborted) {
        const demand = this.#demand();
        if (starts.pending !== undefined) await starts.pending;
        else if (demand.limit <= 0) await slots.changed();
        else if ((await this.#claim(demand)).length < demand.limit) return;
      }
    } catch (error) {
      onError(error);
    }
  }

  /**
   * The log's engine serves a waiting claim even while this thread is blocked. It would lease the other suspects to a
   * process that is about to run out of memory.
   */
  get #mustPoll(): boolean {
    return this.#parts.suspects.isTurnTaken && this.#parts.plan.store.capabilities.hasOwnThread === true;
  }

  get #half(): number {
    return Math.ceil(this.#parts.slots.concurrency / 2);
  }

  get #unreserved(): number {
    return this.#parts.slots.free - this.#requested;
  }

  #demand(): Demand {
    const free = this.#unreserved;
    return this.#parts.lanes.demand(this.#secondClaim === undefined ? free : Math.min(free, this.#half));
  }

  async #claim(demand: Demand, waitMs = 0, signal = this.#parts.stopped): Promise<readonly LeasedJob[]> {
    const { plan, lanes, suspects, release, handBack, stopped } = this.#parts;
    const { store, queues, leaseMs, name: worker } = plan;
    const { limit, spareFor } = demand;
    this.#requested += limit;
    let jobs: readonly LeasedJob[];
    let startable: readonly LeasedJob[];
    try {
      const concurrency = lanes.capacity;
      const claimed = await store.claim({
        queues: spareFor === undefined ? queues : [spareFor.queue],
        limit,
        leaseMs,
        waitMs,
        worker,
        concurrency,
        signal,
        ...lanes.namesOf(demand),
      });
      jobs = plan.effectiveOptions.resolve(claimed);
      if (jobs.some(needsLimitBeforeStart)) jobs = await storeLimits(plan, jobs);
      startable = jobs.some(suspects.needsScreening) && !stopped.aborted ? await suspects.screen(jobs, handBack) : jobs;
    } finally {
      this.#requested -= limit;
    }
    if (stopped.aborted) await release(startable);
    else {
      const excess = lanes.admit(startable, spareFor !== undefined);
      // Chunks start afterwards, so that a job that crashes the process cannot use up the attempts of these jobs.
      if (excess.length > 0) await Promise.all(excess.map((job) => handBack(job)));
    }
    return jobs;
  }
}
