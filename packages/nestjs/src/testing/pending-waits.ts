import type { JobDetail, JobStore } from '@holdfast/contract';
import { type Awaited, realTime } from '@holdfast/contract/internal';
import { awaitedJobs, readyGroupHead } from '@holdfast/core/internal';
import type { HeldWorkers } from '@holdfast/testing';
import type { Logger } from '@nestjs/common';

/**
 * The real time that a test has to assert, drain or advance after it has started a wait. It halves with each wait that
 * outlasts it, so that a series of waits does not reach the test's timeout.
 */
const GRACE_MS = { first: 500, least: 10 };
const POLL_MS = 10;
/** With the grace, it is below the usual timeout of a test. */
const HINT_AFTER_MS = 3000;

interface Wait {
  readonly store: JobStore;
  readonly logger: Pick<Logger, 'error'>;
  readonly awaited: Awaited;
  /** The end of its grace, and later the last time that one of its jobs was running. Real monotonic time. */
  activeAtMs: number;
  state: 'held' | 'served' | 'hinted';
}

/** Runs the jobs that `waitFor`, `watch` and `stream` wait for, unless the test does. Virtual time does not pass. */
export class PendingWaits {
  readonly #workers: HeldWorkers;
  readonly #advanceFlows: () => Promise<boolean>;
  readonly #waits = new Set<Wait>();
  #graceMs = GRACE_MS.first;
  #isServing = false;

  constructor(workers: HeldWorkers, advanceFlows: () => Promise<boolean>) {
    this.#workers = workers;
    this.#advanceFlows = advanceFlows;
  }

  /** @returns a function to call when the wait has ended */
  begin({ store, logger }: Pick<Wait, 'store' | 'logger'>, awaited: Awaited): () => void {
    const wait: Wait = { store, logger, awaited, activeAtMs: realTime.monotonicMs() + this.#graceMs, state: 'held' };
    this.#waits.add(wait);
    if (!this.#isServing) void this.#serveWhilePending();
    return () => void this.#waits.delete(wait);
  }

  /** The test is in control, so every wait gets its full grace again. */
  postpone(): void {
    this.#graceMs = GRACE_MS.first;
    for (const wait of this.#waits) {
      wait.activeAtMs = realTime.monotonicMs() + this.#graceMs;
      wait.state = 'held';
    }
  }

  async #serveWhilePending(): Promise<void> {
    this.#isServing = true;
    while (this.#waits.size > 0) {
      if (this.#workers.isOpen) this.postpone();
      // A store that fails or closes also rejects its waits.
      else if (await this.#serve().catch(() => false)) continue;
      await new Promise((resolve) => {
        const timer = realTime.setTimeout(resolve, POLL_MS);
        if ([...this.#waits].every(({ state }) => state === 'hinted')) timer.unref();
      });
    }
    this.#isServing = false;
  }

  /** @returns whether a job has started */
  async #serve(): Promise<boolean> {
    const nowMs = realTime.monotonicMs();
    const due = [...this.#waits].filter(({ activeAtMs }) => activeAtMs <= nowMs);
    if (due.length === 0) return false;
    if (due.some(({ state }) => state === 'held')) this.#graceMs = Math.max(GRACE_MS.least, this.#graceMs / 2);
    await this.#advanceFlows();
    const ready = (await Promise.all(due.map((wait) => this.#readyJobs(wait, nowMs)))).flat();
    const hasStarted = await this.#workers.startOnly(ready);
    if (hasStarted) for (const wait of due) wait.activeAtMs = Math.max(wait.activeAtMs, nowMs);
    return hasStarted;
  }

  async #readyJobs(wait: Wait, nowMs: number): Promise<(JobDetail & Pick<Wait, 'store'>)[]> {
    const { store, awaited } = wait;
    if (wait.state === 'held') Object.assign(wait, { state: 'served', activeAtMs: nowMs });
    const jobs = await Array.fromAsync(awaitedJobs(store, awaited));
    if (jobs.some(({ state }) => state === 'leased')) wait.activeAtMs = Math.max(wait.activeAtMs, nowMs);
    if (wait.state === 'served' && nowMs - wait.activeAtMs >= HINT_AFTER_MS) {
      wait.state = 'hinted';
      wait.logger.error(hintFor(awaited, jobs));
    }
    const ready = jobs.filter(({ state }) => state === 'ready');
    // A job that the previous rounds could not start may be behind the head of an ordered group.
    const isStuck = nowMs - wait.activeAtMs > 3 * POLL_MS;
    const heads = isStuck ? await Promise.all(ready.map((job) => readyGroupHead(store, job))) : [];
    return [...ready, ...heads.filter((head) => head !== undefined)].map((job) => ({ ...job, store }));
  }
}

function hintFor(awaited: Awaited, jobs: readonly JobDetail[]): string {
  const subject = 'jobId' in awaited ? `job ${awaited.jobId}` : `flow ${awaited.flowId}`;
  const ready = jobs.find(({ state }) => state === 'ready');
  const problem =
    ready === undefined
      ? 'It may be waiting for a delay, a retry or a message.'
      : `No worker starts job ${ready.id} (${ready.queue}/${ready.name}). Check that the application is initialized ` +
        'and has a processor for it, and that no pause or limit holds it back.';
  return (
    `A wait for ${subject} makes no progress. ${problem} Under HoldfastTestingModule, time passes only in ` +
    'advance(ms), so start the wait, call advance(ms) or drain(), and then await the wait.'
  );
}
