import type { NewJob } from '../../job.js';
import {
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedShape,
  checkGroupAndCost,
  checkJobObject,
  checkPayload,
  checkStart,
  DEFAULT_BACKOFF,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  type JobShape,
} from './jobs.js';

/**
 * Validates all jobs of one call. A store's hot path can instead combine the individual checks with its encoding.
 * @throws InvalidArgumentError, InvalidJobError
 */
export function checkNewJobs(jobs: readonly NewJob[]): void {
  checkEnqueue(jobs);
  for (const [index, job] of jobs.entries()) {
    checkJobObject(job, index);
    shapeOfJob(job, index);
    checkPayload(job.payload, index);
    checkStart(job.delayMs, job.runAtMs, index);
    if (job.expiresInMs !== undefined) checkExpiry(job.expiresInMs, job.delayMs, index);
    checkedExtras(job, index);
    checkGroupAndCost(job, index);
    if (job.dedupe !== undefined) checkedDedupe(job.dedupe, index);
  }
}

/** Returns the job's shape with the defaults applied. @throws InvalidJobError */
export function shapeOfJob(job: NewJob, index = 0): JobShape {
  const { queue, name, priority = DEFAULT_PRIORITY, maxAttempts = DEFAULT_MAX_ATTEMPTS } = job;
  return checkedShape({ queue, name, priority, maxAttempts, backoff: job.backoff ?? DEFAULT_BACKOFF }, index);
}
