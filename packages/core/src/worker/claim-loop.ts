import { type LeasedJob, StoreClosedError } from '@holdfast/contract';
import type { BackgroundTask } from '@holdfast/contract/internal';
import { pause, retryPauseMs } from '../runtime/delays.js';
import type { Slots } from './slots.js';
import type { WorkerPlan } from './worker-options.js';

/** The long-poll timeout of a claim. An idle worker makes one call every five minutes. */
const CLAIM_WAIT_MS = 300_000;

export interface ClaimLoopParts {
  readonly plan: WorkerPlan;
  readonly slots: Slots;
  readonly begin: (job: LeasedJob) => void;
  /** Releases jobs that arrive after the loop was stopped. */
  readonly release: (jobs: readonly LeasedJob[]) => Promise<void>;
  readonly onError: (error: unknown) => void;
  readonly task: BackgroundTask;
  readonly stopped: AbortSignal;
}

/**
 * Claims jobs for free slots until it is stopped. Normally one long-polling claim is pending. With `parallelClaims` and
 * a backlog, a second claim runs alongside it, each for half of the slots, so that one half's handlers run while the
 * store serves the other half. Store errors are retried with backoff indefinitely; only a closed store ends the loop.
 * Never rejects.
 */
export function claimUntilStopped(parts: ClaimLoopParts): Promise<void> {
  return new ClaimLoop(parts).run();
}

class ClaimLoop {
  readonly #parts: ClaimLoopParts;
  /** The sum of the limits of the pending claims. */
  #requested = 0;
  #secondClaim: Promise<void> | undefined;

  constructor(parts: ClaimLoopParts) {
    this.#parts = parts;
  }

  async run(): Promise<void> {
    try {
      await this.#claimUntilStopped();
    } finally {
      await this.#secondClaim;
      this.#parts.task.reset();
    }
  }

  async #claimUntilStopped(): Promise<void> {
    const { plan, slots, stopped, onError, task } = this.#parts;
    let failures = 0;
    while (!stopped.aborted) {
      const limit = this.#claimLimit();
      if (limit <= 0) {
        await slots.changed();
        continue;
      }
      try {
        if (task.hasFailed) {
          // A claim that waits for jobs would take minutes to show that the store has recovered.
          if ((await this.#claim(limit, 0)) > 0) failures = 0;
          task.succeeded();
          continue;
        }
        const requestedAtMs = plan.clock.monotonicMs();
        const count = await this.#claim(limit, CLAIM_WAIT_MS);
        // An empty result that came early counts as a failure, so that a store that does not long-poll cannot cause a
        // busy loop.
        const isNormal = count > 0 || plan.clock.monotonicMs() - requestedAtMs > CLAIM_WAIT_MS / 2;
        failures = isNormal ? 0 : failures + 1;
        if (count === limit && this.#half <= limit) this.#startSecondClaim();
      } catch (error) {
        onError(error);
        if (error instanceof StoreClosedError) return;
        task.failed(error);
        failures++;
      }
      if (failures > 0) await pause(plan.clock, retryPauseMs(failures), stopped);
    }
  }

  #startSecondClaim(): void {
    const { plan, slots, stopped } = this.#parts;
    if (!plan.parallelClaims || stopped.aborted) return;
    this.#secondClaim ??= this.#claimWhileJobsWait().finally(() => {
      this.#secondClaim = undefined;
      // The slots that the second claim reserved but did not fill are free again.
      slots.wake();
    });
  }

  async #claimWhileJobsWait(): Promise<void> {
    const { slots, stopped, onError } = this.#parts;
    try {
      while (!stopped.aborted) {
        const limit = this.#claimLimit();
        if (limit <= 0) await slots.changed();
        else if ((await this.#claim(limit, 0)) < limit) return;
      }
    } catch (error) {
      onError(error);
    }
  }

  get #half(): number {
    return Math.ceil(this.#parts.plan.concurrency / 2);
  }

  #claimLimit(): number {
    const { plan, slots } = this.#parts;
    const free = slots.free - this.#requested;
    const wanted = this.#secondClaim === undefined ? free : Math.min(free, this.#half);
    return Math.min(wanted, plan.store.capabilities.claimJobsMax);
  }

  /** @returns the number of jobs claimed */
  async #claim(limit: number, waitMs: number): Promise<number> {
    const { plan, begin, release, stopped } = this.#parts;
    const { store, queues, names, leaseMs, name, concurrency } = plan;
    this.#requested += limit;
    let jobs: readonly LeasedJob[];
    try {
      jobs = await store.claim({
        queues,
        limit,
        leaseMs,
        waitMs,
        worker: name,
        concurrency,
        signal: stopped,
        ...(names === undefined ? {} : { names }),
      });
    } finally {
      this.#requested -= limit;
    }
    if (stopped.aborted) await release(jobs);
    else for (const job of jobs) begin(job);
    return jobs.length;
  }
}
