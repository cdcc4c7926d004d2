import type { LeasedJob } from '@holdfast/contract';

/**
 * In a test, `drain` or `advance` gave up because jobs kept starting while the virtual time stood still. If a job
 * enqueues itself or retries forever, give it a delay or a limit. If the test needs that many attempts, increase
 * `attemptsMax`.
 */
export class EndlessWorkError extends Error {
  /** The last job that was claimed. */
  readonly job: LeasedJob;
  /** The limit that was exceeded. */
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
