/** The limits that end the retries of a job before its `maxAttempts` does. Workers apply them, not stores. */
import type { EndReason, ErrorDetails } from './job-error.js';

/** An option of jobs, of schedules and of a queue's defaults. */
export interface RetryForOption {
  /**
   * How long the job is retried, counted from its first failure in a row. It is then dead, even if it has attempts
   * left. `null` means no limit. See docs/guides/retries.md#giving-up-sooner.
   *
   * A `maxAttempts` that someone has set still counts every failure. Otherwise the whole row uses one of 20 attempts.
   * @defaultValue No limit
   * @range 2 s to 10 years
   */
  readonly retryForMs?: number | null;
}

/** Why a job or a step that had attempts left was not retried. */
export interface RetryLimit {
  /** The option that set the limit. `overlap` is that of the job's schedule, which would have lost a tick. */
  readonly option: 'retryForMs' | 'expiresInMs' | 'overlap' | 'maxCrashes';
  /** For display. It completes the sentence "The job was not retried, because …". */
  readonly reason: string;
}

const REASONS: Record<EndReason, (crashes: number | undefined) => string> = {
  maxAttempts: () => 'no attempts were left',
  unrecoverable: () => 'its error is unrecoverable',
  retryOnError: () => 'its worker does not retry such errors',
  retryForMs: () => 'its time for retries would have been exceeded',
  expiry: () => 'a retry would have started after its expiry',
  nextTick: () => 'its schedule would have lost a tick',
  maxCrashes: (crashes) => `${crashes ?? 'too many'} crashes in a row interrupted it`,
};

const OPTIONS: ReadonlyMap<EndReason | undefined, RetryLimit['option']> = new Map([
  ['retryForMs', 'retryForMs'],
  ['expiry', 'expiresInMs'],
  ['nextTick', 'overlap'],
  ['maxCrashes', 'maxCrashes'],
]);

/** Completes the sentence "The job was not retried, because …". Returns `undefined` if the error has no such fact. */
export function endReasonText({ endedBy, crashes }: ErrorDetails): string | undefined {
  return endedBy !== undefined && Object.hasOwn(REASONS, endedBy) ? REASONS[endedBy](crashes) : undefined;
}

/** Returns the limit that ended a job or a step which had attempts left. */
export function retryLimitOf(error: ErrorDetails): RetryLimit | undefined {
  const option = OPTIONS.get(error.endedBy);
  return option && { option, reason: endReasonText(error)! };
}
