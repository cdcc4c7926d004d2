import type { Clock } from '@holdfast/contract';
import { expiresAtMsOf } from '../../steps/retry/job-expiry.js';
import { stepRuns } from '../../steps/step-runs.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { Release } from '../outcomes/outcome.js';

/**
 * Records what a release means for the job's limits, because its history shows all releases alike. Call this before a
 * job is released whose handler has run. Most releases change nothing, and cost no write.
 */
export function recordRelease(run: RunningJob, { delayMs, hold }: Release, clock: Clock): void {
  const { leased: job, attempt } = run;
  const expiresAtMs = expiresAtMsOf(job);
  if (job.crashes === undefined && job.runMeta === undefined && !Number.isFinite(expiresAtMs)) return;
  const isShutdown = delayMs === undefined && hold === undefined;
  // Steps snooze their job too, for a backoff or after a timeout, and their own records say so.
  const isOfStep = stepRuns.get(run.eventJob)?.wait !== undefined || run.aborted?.reason === 'timeout';
  void run.saveRunMeta({
    ...(job.crashes !== undefined && { recoveredAttempt: attempt, lastChanceAttempt: undefined }),
    ...(delayMs !== undefined && !isOfStep && Number.isFinite(expiresAtMs) && { hasSnoozed: true }),
    interruptedAttempt: isShutdown && clock.now() > expiresAtMs ? attempt : undefined,
    aloneFromMs: undefined,
  });
}
