import { type HoldfastOptions } from '../holdfast-options.js';

export const HOLDFAST_TESTING_OPTIONS = 'HOLDFAST_TESTING_OPTIONS';

export interface HoldfastTestingOptions {
  /**
   * Runs jobs without a call of `drain`. Outside a handler, `enqueue` then resolves only after its job or flow has run,
   * together with any jobs that those enqueue.
   *
   * In the same way, `send` waits for the job that it wakes, and a batch's `seal` for its callback. You still need
   * `advance` for delays, retries, rate limits and schedules, and `drain` after `runScheduleNow`.
   * @defaultValue `false`
   */
  readonly inline?: boolean;
  /**
   * With `inline`, how many attempts can start during one `enqueue`. More than that is treated as an endless loop, as
   * in `drain`.
   * @defaultValue 1,000
   * @range Any positive number
   */
  readonly attemptsMax?: number;
  /**
   * With `inline`, how long an `enqueue` waits for handlers, in real time.
   * @defaultValue 4 s
   * @range At least 1 ms
   */
  readonly timeoutMs?: number;
  /**
   * Suspends a handler after each of its steps and runs it again from the top, as production may. This reveals side
   * effects outside steps, and resources that `context.defer` does not release.
   *
   * Each replay is listed as a `released` run, and counts against the queue's rate. Nested and parallel steps are
   * replayed when the last of them has ended.
   * @defaultValue `false`
   */
  readonly replayAfterEachStep?: boolean;
  /**
   * The initial time of the virtual clock, as a `Date` or in epoch milliseconds.
   * @defaultValue The current time
   * @range Any time
   */
  readonly now?: Date | number;
  /**
   * For a test without `HoldfastModule.forRoot`: the options of each connection by name, such as
   * `{ default: { limiters }, reports: {} }`. The default connection always exists.
   */
  readonly connections?: Readonly<Record<string, Omit<HoldfastOptions, 'store'>>>;
}
