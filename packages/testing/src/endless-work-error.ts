import type { LeasedJob } from '@holdfast/contract';

/** `drain` or `advance` gave up because new attempts kept starting. */
export class EndlessWorkError extends Error {
  /** The last job that was claimed. */
  readonly job: LeasedJob;
  readonly attemptsMax: number;

  constructor(job: LeasedJob, attemptsMax: number) {
    super(
      `More than ${attemptsMax} attempts started without the clock advancing; the last was ${job.id} (${job.queue}/${job.name}). ` +
        'If a job enqueues itself or retries forever, give it a delay or a limit. If the test needs this many attempts, increase attemptsMax.',
    );
    this.name = 'EndlessWorkError';
    this.job = job;
    this.attemptsMax = attemptsMax;
  }
}
