import { HoldfastError, ResultLostError, type SettleResult } from '@holdfast/contract';
import { cancellationByError, detailsOf, retryLimitOf } from '@holdfast/contract/internal';
import { asError } from '../../errors/error-cause.js';
import type { ResultRecorder } from '../../schedules/result-recorder.js';
import type { CancelledRuns } from '../attempts/cancelled-runs.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { EventJob, WorkerActivity } from '../worker-events.js';
import { type CancelParts, emitCancellation, emitCancelledLease } from './emit-cancellation.js';
import { errorOf, isDeath, type Outcome } from './outcome.js';
import type { SettleListener } from './settle-batch.js';

/** The parts of the worker that RunEnd uses. */
export interface EndParts extends CancelParts {
  readonly cancelledRuns: CancelledRuns;
  readonly scheduleResults: ResultRecorder;
  readonly reportError: (error: unknown, during: WorkerActivity, job: EventJob) => void;
  /** Called if the store accepted the outcome. `runMs` excludes the wait for that. */
  readonly onAccepted: (job: EventJob, outcome: Outcome, runMs: number) => void;
  /** Called when the outcome is stored, or when the worker has given up on storing it. */
  readonly onEnded: (run: RunningJob) => void;
}

/** Receives the store's response to an attempt's outcome, and emits the matching worker event. */
export class RunEnd implements SettleListener {
  readonly #run: RunningJob;
  readonly #outcome: Outcome;
  readonly #parts: EndParts;
  readonly #runMs: number;

  constructor(run: RunningJob, outcome: Outcome, parts: EndParts) {
    this.#run = run;
    this.#outcome = outcome;
    this.#parts = parts;
    this.#runMs = parts.clock.monotonicMs() - run.startedAtMs;
  }

  onResult(result: SettleResult): void {
    const run = this.#run;
    const outcome = this.#outcome;
    const { cancelledRuns, clock, onAccepted, onEnded, reportError } = this.#parts;
    if (result === 'cancelled' && outcome.kind !== 'cancelled') cancelledRuns.recordEarlyEnd(run, outcome, clock);
    if (result === 'postponed') reportError(postponedError(run.eventJob), 'settle', run.eventJob);
    const isResultLost = result === 'okWithoutResult';
    if (isResultLost) reportError(new ResultLostError(run.leased.id, 'diskFull', run.leased), 'result', run.eventJob);
    if (result === 'ok' || isResultLost) onAccepted(run.eventJob, outcome, this.#runMs);
    report(run, outcome, isResultLost ? 'ok' : result, this.#parts);
    onEnded(run);
  }

  onError(error: unknown): void {
    this.#parts.reportError(error, 'settle', this.#run.eventJob);
    this.#parts.onEnded(this.#run);
  }
}

function postponedError({ id }: EventJob): HoldfastError {
  return new HoldfastError(
    'STORE_FULL',
    'rejected',
    `The disk is too full for the result of job ${id}, which its flow needs. Free some space, and the job runs ` +
      'again. This attempt is not counted.',
  );
}

function report(run: RunningJob, outcome: Outcome, result: SettleResult, parts: EndParts): void {
  const { eventJob: job, leased, returned, startedAtMs } = run;
  const { clock, events, scheduleResults, pendingReports } = parts;
  if (result !== 'ok') {
    // That may be the handler's own cancellation, if the call was repeated after a lost response.
    if (result === 'cancelled') emitCancelledLease(run, parts);
    else if (result === 'postponed') events.emit('released', { job });
    else events.emit('stale', { job, outcome: outcome.kind, answer: result });
    return;
  }
  switch (outcome.kind) {
    case 'completed':
      scheduleResults.add(leased, 'completed');
      if (events.hasListeners('completed')) {
        const event = { job, durationMs: clock.monotonicMs() - startedAtMs };
        // The result is not enumerable, which keeps it out of logs.
        if (returned !== undefined) Object.defineProperty(event, 'result', { value: returned });
        events.emit('completed', event);
      }
      break;
    case 'cancelled':
      scheduleResults.add(leased, 'cancelled');
      emitCancellation(events, job, cancellationByError(errorOf(outcome)), !run.wasHandlerCalled);
      break;
    case 'released': {
      const { hold, delayMs = hold?.forMs } = outcome;
      events.emit('released', { job, ...(delayMs !== undefined && { delayMs }), ...(hold && { hold }) });
      break;
    }
    case 'failed': {
      const last = isDeath(outcome);
      if (last) scheduleResults.add(leased, 'dead');
      const listeners: Promise<unknown>[] = [];
      const durationMs = clock.monotonicMs() - startedAtMs;
      const { thrown, error } = outcome;
      const retryLimit = retryLimitOf(error);
      const event = { job, durationMs, error: thrown, failure: asError(thrown), errorDetails: detailsOf(error) };
      events.emit(last ? 'dead' : 'failed', { ...event, ...(retryLimit && { retryLimit }) }, listeners);
      for (const listener of last ? listeners : []) {
        pendingReports.add(listener);
        void listener.then(() => pendingReports.delete(listener));
      }
    }
  }
}
