/** The record of a failed attempt. */

/** Why an attempt failed. Stored with the job and shown to operators. */
export interface JobError extends ErrorDetails {
  /** The error's class name, or `LeaseExpired` or `ProcessEnded` for failures that the store records itself. */
  readonly class: string;
  readonly message: string;
  /** The stack as it was thrown, followed by those of its causes. Truncated to 8 KiB. */
  readonly stack?: string;
}

/** What is known about an error besides its text. A store keeps these fields, including those that it does not know. */
export interface ErrorDetails {
  /** It can be absent if release 0.5.0 or an earlier one stored the error. */
  readonly origin?: ErrorOrigin;
  /** The `code` of the error or of a cause, such as `ECONNRESET`. */
  readonly code?: string;
  /** The status of the HTTP or SMTP response that the error or a cause reports. */
  readonly status?: number;
  /** The steps in which the error occurred, outermost first. At most 10. */
  readonly steps?: readonly string[];
  /** The number of jobs in the chunk for which a handler threw the error. Absent if the job failed alone. */
  readonly chunkSize?: number;
  /** When the first of the job's failures in a row occurred. Present if the job has `retryForMs` and is retried. */
  readonly failingSinceMs?: number;
  /**
   * With the origin `leaseExpired` or `processEnded`: the worker's last sign of life. The attempt ends when the store
   * notices the loss, which can be much later.
   */
  readonly lastSeenAtMs?: number;
  /** Why the job was not retried. Present on the error that made it dead. */
  readonly endedBy?: EndReason;
  /** With `retryForMs`, `expiry` or `nextTick`: the time by which a retry had to start. */
  readonly deadlineMs?: number;
  /** With `maxCrashes`: the number of crashes in a row. */
  readonly crashes?: number;
}

/**
 * Where an error came from.
 * - `handler`: the handler or one of its steps threw it.
 * - `timeout`: the attempt or a step exceeded its `timeoutMs`.
 * - `payload`: the payload could not be decoded or is invalid, so the handler was not called.
 * - `leaseExpired`, `processEnded`: the store ended the attempt, because its worker had stopped.
 * - `client`: a gateway's client returned the job, or never deleted it.
 * - `flow`: the job's flow kept it from running, for example because a dependency is dead.
 * - `expiry`: the job had not failed, but was released and then passed its `expiresInMs`.
 */
export type ErrorOrigin =
  'handler' | 'timeout' | 'payload' | 'leaseExpired' | 'processEnded' | 'client' | 'flow' | 'expiry';

/**
 * Why a job was not retried. See docs/guides/retries.md.
 * - `maxAttempts`: it had used all of its attempts, or a step had.
 * - `unrecoverable`: a retry would not help, as after an `UnrecoverableError` or an invalid payload.
 * - `retryOnError`, `retryForMs`, `maxCrashes`: that option ended it.
 * - `expiry`: a retry would have started after its `expiresInMs`.
 * - `nextTick`: its schedule would have lost a tick.
 */
export type EndReason =
  'maxAttempts' | 'unrecoverable' | 'retryOnError' | 'retryForMs' | 'expiry' | 'nextTick' | 'maxCrashes';
