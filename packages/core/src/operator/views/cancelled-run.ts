import type { Attempt, CancelledRun, JobDetail, JobStore } from '@holdfast/contract';
import { cancelledRunsOf } from '../../worker/cancelled-runs.js';
import type { Redaction } from '../redaction/redaction.js';

/** The timeline of a job that was cancelled while its handler was running. `undefined` for any other job. */
export function cancelledRunOf(store: JobStore, job: JobDetail, redaction: Redaction): CancelledRun | undefined {
  const { id, cancelCause, attemptLog, acts } = job;
  const last = attemptLog.at(-1);
  if (cancelCause !== 'operator' || last?.outcome !== 'cancelled') return undefined;
  const { attempt, worker, startedAtMs, endedAtMs = startedAtMs } = last;
  const runs = cancelledRunsOf(store);
  const reported = runs.of(id);
  const { error, ...after } = reported?.attempt === attempt ? reported : { attempt };
  const shownError = error === undefined ? undefined : redacted({ ...last, error }, job, redaction);
  return {
    ...after,
    ...(shownError === undefined ? {} : { error: shownError }),
    worker,
    requestedAtMs: acts.findLast(({ act }) => act === 'cancel')?.atMs ?? endedAtMs,
    known: reported !== undefined || runs.knows(last),
  };
}

/** Passes the error as part of an attempt, so that the application's `redact` function sees it too. */
function redacted(attempt: Attempt, job: JobDetail, redaction: Redaction): Attempt['error'] {
  return redaction.job({ ...job, attemptLog: [attempt] }).job.attemptLog.at(-1)?.error;
}
