import type { NewJob } from '@holdfast/contract';
import {
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedShape,
  checkJobObject,
  checkPayload,
  checkStart,
  DEFAULT_BACKOFF,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  type JobShape,
} from '@holdfast/contract/rules';

/**
 * Validates all jobs before any is stored.
 * @throws InvalidArgumentError, InvalidJobError
 */
export function checkNewJobs(jobs: readonly NewJob[]): void {
  checkEnqueue(jobs);
  for (const [index, job] of jobs.entries()) {
    checkJobObject(job, index);
    checkedShape(withDefaults(job), index);
    checkPayload(job.payload, index);
    checkStart(job.delayMs, job.runAtMs, index);
    if (job.expiresInMs !== undefined) checkExpiry(job.expiresInMs, job.delayMs, index);
    checkedExtras(job, index);
    if (job.dedupe !== undefined) checkedDedupe(job.dedupe, index);
  }
}

export function shapeOf(job: NewJob): JobShape {
  return checkedShape(withDefaults(job), 0);
}

/** Returns the job's start time. A time in the past is treated as now. */
export function startOf({ delayMs, runAtMs }: NewJob, nowMs: number): number {
  return runAtMs === undefined ? nowMs + Math.ceil(delayMs ?? 0) : Math.max(Math.ceil(runAtMs), nowMs);
}

function withDefaults(job: NewJob): Parameters<typeof checkedShape>[0] {
  const { queue, name, priority = DEFAULT_PRIORITY, maxAttempts = DEFAULT_MAX_ATTEMPTS } = job;
  return { queue, name, priority, maxAttempts, backoff: job.backoff ?? DEFAULT_BACKOFF };
}
