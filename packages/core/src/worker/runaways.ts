import type { Clock } from '@holdfast/contract';
import { ABORT_MS } from '../runtime/delays.js';
import { TimeLimit } from '../runtime/time-limit.js';
import { type Outcome, timedOut } from './outcome.js';
import type { RunningJob } from './running-job.js';
import type { JobFacts, WorkerEmitter, WorkerEvent } from './worker-events.js';

/** A handler, or the callback of a step, that is still running although it has timed out. */
export interface Runaway {
  readonly job: JobFacts;
  readonly step?: string;
  readonly timeoutMs: number;
  readonly runningMs: number;
}

/** Enforces time limits, and tracks the handlers that keep running past them. */
export class Runaways {
  readonly #clock: Clock;
  readonly #events: WorkerEmitter;
  readonly #startedAtMs = new Map<WorkerEvent<'runaway'>, number>();
  /** The timers of attempts that have not timed out yet. */
  readonly #limits = new Set<TimeLimit>();

  constructor(clock: Clock, events: WorkerEmitter) {
    this.#clock = clock;
    this.#events = events;
  }

  list(): Runaway[] {
    const nowMs = this.#clock.monotonicMs();
    return [...this.#startedAtMs].map(([runaway, startedAtMs]) => ({ ...runaway, runningMs: nowMs - startedAtMs }));
  }

  /** Returns the outcome of `work`, or a timeout failure if it takes too long. `work` must never reject. */
  async enforceTimeout(run: RunningJob, timeout: WorkerEvent<'runaway'>, work: Promise<Outcome>): Promise<Outcome> {
    const startedAtMs = this.#clock.monotonicMs();
    if (await this.#endsWithin(timeout.timeoutMs, work, run)) return work;
    run.abort('timeout');
    if (await this.#endsWithin(ABORT_MS, work)) return work;
    this.add(timeout, startedAtMs, work);
    return timedOut(timeout);
  }

  /** Reports a runaway, and lists it until `ended` resolves. */
  add(runaway: WorkerEvent<'runaway'>, startedAtMs: number, ended: Promise<unknown>): void {
    const { timeoutMs: _, ...subject } = runaway;
    this.#startedAtMs.set(runaway, startedAtMs);
    void ended.then(() => {
      this.#startedAtMs.delete(runaway);
      this.#events.emit('runawayEnded', { ...subject, durationMs: this.#clock.monotonicMs() - startedAtMs });
    });
    this.#events.emit('runaway', runaway);
  }

  /** Clears all timers when the worker has closed, so that they do not keep the process alive. */
  stop(): void {
    for (const limit of this.#limits) limit.clear();
    this.#limits.clear();
  }

  /** @param run Receives the limit, which its steps may pause. */
  #endsWithin(ms: number, work: Promise<Outcome>, run?: RunningJob): Promise<boolean> {
    return new Promise((resolve) => {
      const end = (hasEnded: boolean): void => {
        limit.clear();
        this.#limits.delete(limit);
        resolve(hasEnded);
      };
      const limit = new TimeLimit(this.#clock, ms, () => end(false));
      this.#limits.add(limit);
      if (run !== undefined) run.timeLimit = limit;
      void work.then(() => end(true));
    });
  }
}
