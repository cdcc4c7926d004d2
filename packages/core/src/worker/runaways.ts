import type { Clock, TimerHandle } from '@holdfast/contract';
import { type Outcome, timedOut } from './outcome.js';
import type { RunningJob } from './running-job.js';
import type { JobFacts, WorkerEmitter, WorkerEvent } from './worker-events.js';

/** How long a handler has to react to an abort before its attempt ends without it. */
export const ABORT_MS = 500;

/** A handler that is still running although its attempt has timed out. */
export interface Runaway {
  readonly job: JobFacts;
  readonly timeoutMs: number;
  readonly runningMs: number;
}

/** Enforces time limits, and tracks the handlers that keep running past them. */
export class Runaways {
  readonly #clock: Clock;
  readonly #events: WorkerEmitter;
  readonly #startedAtMs = new Map<WorkerEvent<'runaway'>, number>();
  /** The timers of attempts that have not timed out yet. */
  readonly #limits = new Set<TimerHandle>();

  constructor(clock: Clock, events: WorkerEmitter) {
    this.#clock = clock;
    this.#events = events;
  }

  list(): Runaway[] {
    const nowMs = this.#clock.monotonicMs();
    return [...this.#startedAtMs].map(([{ job, timeoutMs }, startedAtMs]) => {
      return { job, timeoutMs, runningMs: nowMs - startedAtMs };
    });
  }

  /** Returns the outcome of `work`, or a timeout failure if it takes too long. `work` must never reject. */
  async enforceTimeout(run: RunningJob, timeout: WorkerEvent<'runaway'>, work: Promise<Outcome>): Promise<Outcome> {
    const startedAtMs = this.#clock.monotonicMs();
    if (await this.#endsWithin(timeout.timeoutMs, work)) return work;
    // Time spent waiting for the store does not count, or a step whose result is still unwritten would be repeated.
    for (let addedMs = 0; run.stepRecorder.blockedMs > addedMs; ) {
      const ms = Math.max(ABORT_MS, run.stepRecorder.blockedMs - addedMs);
      addedMs = run.stepRecorder.blockedMs;
      if (await this.#endsWithin(ms, work)) return work;
    }
    run.abort('timeout');
    if (await this.#endsWithin(ABORT_MS, work)) return work;
    this.#startedAtMs.set(timeout, startedAtMs);
    void work.then(() => this.#ended(timeout, startedAtMs));
    this.#events.emit('runaway', timeout);
    return timedOut(timeout);
  }

  /** Clears all timers when the worker has closed, so that they do not keep the process alive. */
  stop(): void {
    for (const timer of this.#limits) this.#clock.clearTimer(timer);
    this.#limits.clear();
  }

  #endsWithin(ms: number, work: Promise<Outcome>): Promise<boolean> {
    return new Promise((resolve) => {
      const limit = this.#clock.setTimer(ms, () => {
        this.#limits.delete(limit);
        resolve(false);
      });
      this.#limits.add(limit);
      void work.then(() => {
        this.#clock.clearTimer(limit);
        this.#limits.delete(limit);
        resolve(true);
      });
    });
  }

  #ended(timeout: WorkerEvent<'runaway'>, startedAtMs: number): void {
    this.#startedAtMs.delete(timeout);
    this.#events.emit('runawayEnded', { job: timeout.job, durationMs: this.#clock.monotonicMs() - startedAtMs });
  }
}
