import { type Clock, type LeasedJob, ResultLostError, type SettleResult } from '@holdfast/contract';
import type { Emitter } from '../emitter.js';
import type { CancelledRuns } from './cancelled-runs.js';
import type { Outcome } from './outcome.js';
import type { RunningJob } from './running-job.js';
import type { SettleListener } from './settle-batch.js';
import type { WorkerEvents, WorkerStep } from './worker-events.js';

/** The parts of the worker that RunEnd uses. */
export interface EndParts {
  readonly clock: Clock;
  readonly cancelledRuns: CancelledRuns;
  readonly events: Emitter<WorkerEvents>;
  readonly reportError: (error: unknown, during: WorkerStep, job: LeasedJob) => void;
  /** Called when the outcome is stored, or when the worker has given up on storing it. */
  readonly onEnded: (run: RunningJob) => void;
}

/** Receives the store's response to an attempt's outcome, and emits the matching worker event. */
export class RunEnd implements SettleListener {
  readonly #run: RunningJob;
  readonly #outcome: Outcome;
  readonly #parts: EndParts;

  constructor(run: RunningJob, outcome: Outcome, parts: EndParts) {
    this.#run = run;
    this.#outcome = outcome;
    this.#parts = parts;
  }

  onResult(result: SettleResult): void {
    const run = this.#run;
    const outcome = this.#outcome;
    const { cancelledRuns, clock, events, onEnded, reportError } = this.#parts;
    if (result === 'cancelled' && outcome.kind !== 'cancelled') cancelledRuns.recordEarlyEnd(run, outcome, clock);
    const isResultLost = result === 'okWithoutResult';
    if (isResultLost) reportError(new ResultLostError(run.leased.id, 'diskFull'), 'result', run.leased);
    report(run.leased, outcome, isResultLost ? 'ok' : result, clock.monotonicMs() - run.startedAtMs, events);
    onEnded(run);
  }

  onError(error: unknown): void {
    this.#parts.reportError(error, 'settle', this.#run.leased);
    this.#parts.onEnded(this.#run);
  }
}

function report(
  job: LeasedJob,
  outcome: Outcome,
  result: SettleResult,
  durationMs: number,
  events: Emitter<WorkerEvents>,
): void {
  if (result !== 'ok') {
    // If a handler's cancel is retried after a lost response, the store reports the job as already cancelled.
    if (result === 'cancelled')
      events.emit('cancelled', { job, by: outcome.kind === 'cancelled' ? 'handler' : 'operator' });
    else events.emit('stale', { job, outcome: outcome.kind, answer: result });
    return;
  }
  switch (outcome.kind) {
    case 'completed':
      events.emit('completed', { job, durationMs });
      break;
    case 'cancelled':
      events.emit('cancelled', { job, by: 'handler' });
      break;
    case 'released': {
      const { hold, delayMs = hold?.forMs } = outcome;
      events.emit('released', { job, ...(delayMs !== undefined && { delayMs }), ...(hold && { hold }) });
      break;
    }
    case 'failed': {
      const last = outcome.next === 'dead' || (job.maxAttempts !== null && job.attempt >= job.maxAttempts);
      events.emit(last ? 'dead' : 'failed', { job, durationMs, error: outcome.thrown });
    }
  }
}
