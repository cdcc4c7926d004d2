import { type JobId } from '@holdfast/contract';
import { type JobFacts } from '@holdfast/core';
import { type QueueWorker } from '../worker/queue-worker.js';

/**
 * How an attempt ended. `failed` means that the job will be retried, and `released` that the attempt did not count. A
 * run that a step suspends, to wait or to be retried, is `released`.
 */
export type RunOutcome = 'completed' | 'failed' | 'dead' | 'cancelled' | 'released';

/** A finished attempt. */
export interface JobRun {
  readonly id: JobId;
  /** The `name` given to `registerQueue`. */
  readonly queue: string;
  readonly name: string;
  readonly attempt: number;
  readonly outcome: RunOutcome;
  /** The error that the handler threw, if the outcome is `failed` or `dead`. */
  readonly error?: unknown;
}

/** The number of attempts with each outcome, and the attempts in order. */
export interface WorkDone extends Readonly<Record<RunOutcome, number>> {
  readonly runs: readonly JobRun[];
}

const OUTCOMES: readonly RunOutcome[] = ['completed', 'failed', 'dead', 'cancelled', 'released'];

/** Records the finished attempts of workers. */
export class JobRuns {
  readonly #all: JobRun[] = [];

  get all(): readonly JobRun[] {
    return this.#all;
  }

  listen(worker: QueueWorker): void {
    for (const outcome of OUTCOMES) {
      worker.on(outcome, (event: { readonly job: JobFacts; readonly error?: unknown }) => {
        if ('outsideHandler' in event) return;
        const { id, name, attempt } = event.job;
        const error = 'error' in event ? { error: event.error } : {};
        this.#all.push({ id, queue: worker.name, name, attempt, outcome, ...error });
      });
    }
  }

  since(start: number): WorkDone {
    const runs = this.#all.slice(start);
    const counts = OUTCOMES.map((outcome) => [outcome, runs.filter((run) => run.outcome === outcome).length]);
    return { ...(Object.fromEntries(counts) as Record<RunOutcome, number>), runs };
  }

  clear(): void {
    this.#all.length = 0;
  }
}
