/** Durable steps: the parts of a job that are recorded, and are not repeated by a retry (docs/guides/steps.md). */
import { describedValue } from './described-value.js';
import { HoldfastError } from './errors.js';
import type { DependencyOutcome, FlowId } from './flow.js';
import { UnrecoverableError } from './handler-errors.js';
import type { JobError } from './job-error.js';

/** What is recorded about one step of a job. Times are by the store's clock. */
export interface JobStep<Value = unknown> {
  readonly name: string;
  readonly kind: 'run' | 'transaction' | 'sleep' | 'receive' | 'spawn';
  /**
   * - `started`: it is running, or was interrupted by an error or a crash.
   * - `waiting`: for a time, a message, spawned jobs or its own next attempt.
   * - `failed`: it has used up its own attempts, or the job waited after catching its error.
   */
  readonly state: 'started' | 'waiting' | 'completed' | 'failed';
  readonly startedAtMs: number;
  readonly endedAtMs?: number | undefined;
  /** The return value, or the payload of the received message. */
  readonly result?: Value | undefined;
  /** The latest checkpoint of a step that has not completed. */
  readonly cursor?: Value | undefined;
  /** How often its callback has thrown, and the latest error. */
  readonly failures?: number | undefined;
  readonly error?: Pick<JobError, 'class' | 'message'> | undefined;
  /**
   * The last 10 calls of a callback that has thrown, and the total time of all its calls. Calls that a crash or a
   * shutdown interrupted are left out. Both are absent unless every failure was timed.
   */
  readonly runs?:
    | readonly { readonly startedAtMs: number; readonly endedAtMs: number; readonly failed: boolean }[]
    | undefined;
  readonly runMs?: number | undefined;
  /** An attempt timed out or its isolate was killed, and none has succeeded. The step may have had its effect. */
  readonly outcomeUnknown?: true | undefined;
  /**
   * The handler started another step after this one had failed, so an ordinary retry of the job replays the failure.
   * See docs/guides/steps.md#final-failures.
   */
  readonly isFinal?: true | undefined;
  /** The end of a `sleep`, the deadline of a `receive`, or the time of the next attempt. */
  readonly untilMs?: number | undefined;
  /** The names that a `receive` accepts. */
  readonly messages?: readonly string[] | undefined;
  /** Present if a `receive` reads a key's messages instead of those sent to the job. */
  readonly mailbox?: { readonly queue: string; readonly key: string } | undefined;
  /** The name of the received message. Absent on a completed `receive` if it timed out. */
  readonly message?: string | undefined;
  /** The flow that holds the jobs of a `spawn`, and how they ended. */
  readonly flowId?: FlowId | undefined;
  readonly outcomes?: readonly DependencyOutcome<Value>[] | undefined;
}

/**
 * The result of `queue.send`:
 * - `stored`: the message is durable.
 * - `duplicate`: an earlier message had the same `requestId`.
 * - `ended`: the job is completed or cancelled.
 * - `missing`: the queue has no such job.
 */
export type SendResult = 'stored' | 'duplicate' | 'ended' | 'missing';

/**
 * A step has failed and will not be retried. `step` is its name, `cause` is its last error, and `outcomeUnknown` is
 * true if any of its attempts timed out. Unless the handler catches this error, the job is dead. See
 * docs/guides/steps.md#compensating.
 * @example
 * try {
 *   await step.run('ship', ({ key, signal }) => shop.ship(order, { key, signal }));
 * } catch (error) {
 *   if (!(error instanceof StepFailedError) || error.outcomeUnknown) throw error;
 *   if (error.cause.code !== 'UNRECOVERABLE') throw error;
 *   await step.run('refund', ({ key, signal }) => shop.refund(order, { key, signal }));
 * }
 */
export class StepFailedError extends UnrecoverableError {
  override readonly code = 'STEP_FAILED';
  /**
   * A copy of the callback's last error, with its name, message and primitive properties. It is not an instance of your
   * error class, so test its `code` or `name`.
   */
  declare readonly cause: Error & { readonly code?: unknown };
  /** The name of the step. */
  readonly step: string;
  /**
   * Whether any attempt of the step, or of a step inside it, timed out. The step may then have had its effect, even if
   * a later attempt was rejected. Other failures, such as a lost connection, can hide a success too.
   */
  readonly outcomeUnknown: boolean;

  constructor(step: string, cause: Error, outcomeUnknown = false) {
    super(`The step ${describedValue(step)} failed.`, { cause });
    this.step = step;
    this.outcomeUnknown = outcomeUnknown;
  }
}

/**
 * A step's callback exceeded the step's `timeoutMs`. It may still have had its effect, so pass the step's `key` to
 * other services as an idempotency key.
 */
export class StepTimeoutError extends HoldfastError {
  constructor(step: string, timeoutMs: number) {
    super('STEP_TIMEOUT', 'unknown', `The step ${describedValue(step)} did not finish within ${timeoutMs} ms.`);
  }
}

/**
 * The handler used a step incorrectly. Fix the handler, and retry the job. See docs/guides/steps.md#limits.
 *
 * The job is dead even if its handler catches this error, and it keeps its recorded steps.
 */
export class StepUsageError extends UnrecoverableError {
  override readonly code = 'STEP_USAGE';
  /** The name of the step. */
  readonly step: string;

  /** @param problem Follows the words "The step <name>". */
  constructor(step: string, problem: string, options?: { cause?: unknown }) {
    super(`The step ${describedValue(step)} ${problem}`, options);
    this.step = step;
  }
}

/**
 * The message was not stored, because the job or key already has 100 unread ones. Check that a `step.receive` accepts
 * their names.
 */
export class MailboxFullError extends HoldfastError {
  constructor(recipient: string, unread: number) {
    super(
      'MAILBOX_FULL',
      'rejected',
      `Cannot send to ${recipient}, which has ${unread} unread messages. Check that a step receives their names.`,
    );
  }
}
