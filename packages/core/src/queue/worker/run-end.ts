import { type Clock, type LeasedJob, ResultLostError, type SettleResult } from '@holdfast/contract';
import type { Emitter } from '../emitter.js';
import type { CancelledRuns } from './cancelled-runs.js';
import type { Outcome } from './outcome.js';
import type { RunningJob } from './running-job.js';
import type { SettleListener } from './settle-batch.js';
import type { WorkerEvents, WorkerStep } from './worker-events.js';

/** What the end of a run needs of its worker. */
export interface EndParts {
  readonly clock: Clock;
  readonly cancelledRuns: CancelledRuns;
  readonly events: Emitter<WorkerEvents>;
  readonly tellError: (error: unknown, during: WorkerStep, job: LeasedJob) => void;
  /** The store knows how it ended, or will not be told by us. */
  readonly onEnded: (run: RunningJob) => void;
}

/** An outcome that is on its way to the store. Tells everybody what the store has made of it. */
export class RunEnd implements SettleListener {
  readonly #run: RunningJob;
  readonly #outcome: Outcome;
  readonly #parts: EndParts;

  constructor(run: RunningJob, outcome: Outcome, parts: EndParts) {
    this.#run = run;
    this.#outcome = outcome;
    this.#parts = parts;
  }

  answered(answer: SettleResult): void {
    const run = this.#run;
    const outcome = this.#outcome;
    const { cancelledRuns, clock, events, onEnded, tellError } = this.#parts;
    if (answer === 'cancelled' && outcome.kind !== 'cancelled') cancelledRuns.endedUnheard(run, outcome, clock);
    const isResultLost = answer === 'okWithoutResult';
    if (isResultLost) tellError(new ResultLostError(run.leased.id, 'diskFull'), 'result', run.leased);
    report(run.leased, outcome, isResultLost ? 'ok' : answer, clock.monotonicMs() - run.startedAtMs, events);
    onEnded(run);
  }

  refused(error: unknown): void {
    this.#parts.tellError(error, 'settle', this.#run.leased);
    this.#parts.onEnded(this.#run);
  }
}

function report(
  job: LeasedJob,
  outcome: Outcome,
  answer: SettleResult,
  durationMs: number,
  events: Emitter<WorkerEvents>,
): void {
  if (answer !== 'ok') {
    // A cancel that is repeated after a lost answer finds the job as it wants it.
    if (answer === 'cancelled')
      events.emit('cancelled', { job, by: outcome.kind === 'cancelled' ? 'handler' : 'operator' });
    else events.emit('stale', { job, outcome: outcome.kind, answer });
    return;
  }
  switch (outcome.kind) {
    case 'completed':
      events.emit('completed', { job, durationMs });
      break;
    case 'cancelled':
      events.emit('cancelled', { job, by: 'handler' });
      break;
    case 'released':
      events.emit('released', outcome.delayMs === undefined ? { job } : { job, delayMs: outcome.delayMs });
      break;
    case 'failed': {
      const last = outcome.next === 'dead' || (job.maxAttempts !== null && job.attempt >= job.maxAttempts);
      events.emit(last ? 'dead' : 'failed', { job, durationMs, error: outcome.thrown });
    }
  }
}
