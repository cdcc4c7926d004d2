import type { NewJob, Payload } from '../../job.js';
import {
  type CheckedDedupe,
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedLevels,
  checkedShape,
  checkGroupAndCost,
  checkJobObject,
  checkPayload,
  checkStart,
  DEFAULT_BACKOFF,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  type JobExtras,
  type JobShape,
} from './jobs.js';

/** A valid job, with defaults applied and times rounded up to whole milliseconds. Only its payload is not a copy. */
interface CheckedNewJob {
  readonly shape: JobShape;
  readonly levels: number;
  readonly payload: Payload;
  readonly delayMs: number | undefined;
  readonly runAtMs: number | undefined;
  readonly expiresInMs: number | undefined;
  readonly extras: JobExtras | undefined;
  readonly dedupe: CheckedDedupe | undefined;
  readonly group: string | undefined;
  readonly cost: number | undefined;
}

/** Validates all jobs of one call. @throws InvalidArgumentError, InvalidJobError */
export function checkNewJobs(jobs: readonly NewJob[]): void {
  checkEnqueue(jobs);
  for (const [index, job] of jobs.entries()) checkedNewJob(job, index);
}

/**
 * Decides which jobs are valid, for every store and every source of jobs. Only the log's client repeats these checks,
 * with a cache, and a test compares the two.
 * @param index The job's position in its call, for error messages.
 * @throws InvalidJobError
 */
export function checkedNewJob(job: NewJob, index = 0): CheckedNewJob {
  checkJobObject(job, index);
  const shape = shapeOfJob(job, index);
  const levels = checkedLevels(job, index);
  const { payload, delayMs, runAtMs, expiresInMs, group, cost } = job;
  checkPayload(payload, index);
  checkStart(delayMs, runAtMs, index);
  if (expiresInMs !== undefined) checkExpiry(expiresInMs, delayMs, index);
  const extras = checkedExtras(job, index);
  checkGroupAndCost({ group, cost }, index);
  return {
    shape,
    levels,
    payload,
    delayMs: wholeMs(delayMs),
    runAtMs: wholeMs(runAtMs),
    expiresInMs: wholeMs(expiresInMs),
    extras,
    dedupe: job.dedupe === undefined ? undefined : checkedDedupe(job.dedupe, index),
    group,
    cost,
  };
}

/**
 * Returns the job's shape with the defaults applied, also to a `priority` or `backoff` of `null`.
 * @throws InvalidJobError
 */
export function shapeOfJob(job: NewJob, index = 0): JobShape {
  const { queue, name, maxAttempts = DEFAULT_MAX_ATTEMPTS } = job;
  const priority = job.priority ?? DEFAULT_PRIORITY;
  return checkedShape({ queue, name, priority, maxAttempts, backoff: job.backoff ?? DEFAULT_BACKOFF }, index);
}

export function wholeMs(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Math.ceil(ms);
}
