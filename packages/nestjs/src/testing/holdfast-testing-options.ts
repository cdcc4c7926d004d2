import { type HoldfastOptions } from '../holdfast-options.js';

export const HOLDFAST_TESTING_OPTIONS = 'HOLDFAST_TESTING_OPTIONS';

export interface HoldfastTestingOptions {
  /**
   * Makes `enqueue`, outside handlers, resolve only after the job and any jobs that it enqueues have run. Delayed jobs
   * and retries still need `advance`. Default: false, so jobs run only during `drain` and `advance`.
   */
  readonly inline?: boolean;
  /** With `inline`: the maximum number of attempts during one `enqueue`, as for `drain`. Default: 1,000. */
  readonly attemptsMax?: number;
  /** With `inline`: how long an `enqueue` waits for handlers, in real milliseconds, as for `drain`. Default: 4,000. */
  readonly timeoutMs?: number;
  /**
   * Suspends a handler after each of its steps and runs it again from the top, as production may. This reveals side
   * effects outside steps, and resources that `context.defer` does not release. Default: false.
   */
  readonly replayAfterEachStep?: boolean;
  /** The initial time of the virtual clock. Default: the current time. */
  readonly now?: Date | number;
  /**
   * For a test without `HoldfastModule.forRoot`: the options of each connection by name, such as
   * `{ default: { limiters }, reports: {} }`. The default connection always exists.
   */
  readonly connections?: Readonly<Record<string, Omit<HoldfastOptions, 'store'>>>;
}
