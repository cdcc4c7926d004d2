import type { LeasedJob } from '@holdfast/contract';

/** `drain` or `advance` gave up: handlers end, but there is always another job. */
export class EndlessWorkError extends Error {
  /** The last one that was given to a worker. */
  readonly job: LeasedJob;
  readonly attemptsMax: number;

  constructor(job: LeasedJob, attemptsMax: number) {
    super(
      `More than ${attemptsMax} attempts began while no time passed, the last at ${job.id} (${job.queue}/${job.name}). ` +
        'A job that enqueues itself, or is tried again for ever, needs a delay or an end; a test with so many jobs, a larger attemptsMax.',
    );
    this.name = 'EndlessWorkError';
    this.job = job;
    this.attemptsMax = attemptsMax;
  }
}
