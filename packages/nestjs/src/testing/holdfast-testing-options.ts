export const HOLDFAST_TESTING_OPTIONS = 'HOLDFAST_TESTING_OPTIONS';

export interface HoldfastTestingOptions {
  /**
   * `true`: an `enqueue` outside of handlers resolves after its job, and what that enqueued, was worked on. Time still moves by `advance` alone, so
   * jobs with a delay and retries wait for it. Default: false, jobs are worked on by `drain` and `advance`.
   */
  readonly inline?: boolean;
  /** With `inline`: how many attempts may begin within an `enqueue`, as for `drain`. Default 1,000. */
  readonly attemptsMax?: number;
  /** With `inline`: real milliseconds that an `enqueue` waits for handlers, as for `drain`. Default 4,000. */
  readonly timeoutMs?: number;
  /** What the clock shows at first. Default: now. */
  readonly now?: Date | number;
}
