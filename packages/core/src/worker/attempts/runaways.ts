import type { Clock } from '@holdfast/contract';
import { ABORT_MS } from '../../runtime/delays.js';
import { TimeLimit } from '../../runtime/time-limit.js';
import type { JobFacts, WorkerEmitter, WorkerEvent } from '../worker-events.js';
import type { RunningJob } from './running-job.js';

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
  /** The timers of handlers that have timed out, and may still react to the abort. */
  readonly #graces = new Set<TimeLimit>();

  constructor(clock: Clock, events: WorkerEmitter) {
    this.#clock = clock;
    this.#events = events;
  }

  list(): Runaway[] {
    const nowMs = this.#clock.monotonicMs();
    return [...this.#startedAtMs].map(([runaway, startedAtMs]) => ({ ...runaway, runningMs: nowMs - startedAtMs }));
  }

  /**
   * Aborts the run after `timeoutMs`. The caller must clear `run.timeLimit` when the handler finishes.
   * @param onRunaway Called if the handler keeps running after the abort.
   */
  enforceTimeout(run: RunningJob, timeoutMs: number, onRunaway: () => void): void {
    run.timeLimit = new TimeLimit(this.#clock, timeoutMs, () => void this.#abort(run, timeoutMs, onRunaway));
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
  stop(runs: Iterable<RunningJob>): void {
    for (const { timeLimit } of runs) timeLimit?.clear();
    for (const grace of this.#graces) grace.clear();
  }

  async #abort(run: RunningJob, timeoutMs: number, onRunaway: () => void): Promise<void> {
    const finished = run.workFinished();
    run.abort('timeout');
    // Fake timers could otherwise pass the grace period in the same call, before the handler can react.
    await undefined;
    const grace = new TimeLimit(this.#clock, ABORT_MS, () => {
      this.#graces.delete(grace);
      this.add({ job: run.eventJob, timeoutMs }, run.startedAtMs, finished);
      onRunaway();
    });
    this.#graces.add(grace);
    await finished;
    grace.clear();
    this.#graces.delete(grace);
  }
}
