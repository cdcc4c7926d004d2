/** Durable steps: the parts of a job that are recorded, and are not repeated by a retry (docs/guides/steps.md). */
import { describedValue } from './described-value.js';
import { HoldfastError } from './errors.js';
import type { DependencyOutcome, FlowId } from './flow.js';
import { UnrecoverableError } from './handler-errors.js';
import type { JobError } from './job.js';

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
  /** Another step started after this one had failed, so a redrive does not retry it. */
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
 * - `stored`: the message is durable.
 * - `duplicate`: an earlier message had the same `requestId`.
 * - `ended`: the job is completed or cancelled.
 * - `missing`: the queue has no such job.
 */
export type SendResult = 'stored' | 'duplicate' | 'ended' | 'missing';

/**
 * A step has failed permanently. `cause` has the name, message and primitive properties of its last error.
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
  declare readonly cause: Error & { readonly code?: unknown };
  readonly step: string;
  /** Whether any attempt of the step, or of one inside it, timed out. Other failures can hide a success too. */
  readonly outcomeUnknown: boolean;

  constructor(step: string, cause: Error, outcomeUnknown = false) {
    super(`The step ${describedValue(step)} failed.`, { cause });
    this.step = step;
    this.outcomeUnknown = outcomeUnknown;
  }
}

/** A step's callback did not finish within the step's `timeoutMs`. */
export class StepTimeoutError extends HoldfastError {
  constructor(step: string, timeoutMs: number) {
    super('STEP_TIMEOUT', 'unknown', `The step ${describedValue(step)} did not finish within ${timeoutMs} ms.`);
  }
}

/** A step was used incorrectly. The job is dead even if its handler catches this, and keeps its recorded steps. */
export class StepUsageError extends UnrecoverableError {
  override readonly code = 'STEP_USAGE';
  readonly step: string;

  /** @param problem Follows the words "The step <name>". */
  constructor(step: string, problem: string) {
    super(`The step ${describedValue(step)} ${problem}`);
    this.step = step;
  }
}

/** A job or key has too many unread messages. The new one was not stored. */
export class MailboxFullError extends HoldfastError {
  constructor(recipient: string, unread: number) {
    super(
      'MAILBOX_FULL',
      'rejected',
      `Cannot send to ${recipient}, which has ${unread} unread messages. Check that a step receives their names.`,
    );
  }
}
