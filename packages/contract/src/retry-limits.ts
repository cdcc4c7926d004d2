/** The limits that end the retries of a job before its `maxAttempts` does. Workers apply them, not stores. */
import type { EndReason, ErrorDetails } from './job-error.js';

/** An option of jobs, of schedules and of a queue's defaults. */
export interface RetryForOption {
  /**
   * How long the job is retried, counted from its first failure in a row. It is then dead, even if it has attempts
   * left. `null` means no limit. See docs/guides/retries.md#giving-up-sooner.
   *
   * It adds no attempts, so to retry for the whole time, also set `maxAttempts: null`.
   * @defaultValue No limit
   * @range 2 s to 10 years
   */
  readonly retryForMs?: number | null;
}

/** Why a job or a step that had attempts left was not retried. */
export interface RetryLimit {
  /** The option that set the limit. */
  readonly option: 'retryForMs' | 'maxAttemptsWhenLate' | 'maxCrashes';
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

/** Completes the sentence "The job was not retried, because …". Returns `undefined` if the error has no such fact. */
export function endReasonText({ endedBy, crashes }: ErrorDetails): string | undefined {
  return endedBy !== undefined && Object.hasOwn(REASONS, endedBy) ? REASONS[endedBy](crashes) : undefined;
}

/** Returns the limit that ended a job or a step which had attempts left. @param job The options of that job. */
export function retryLimitOf(error: ErrorDetails, job: RetryForOption | undefined): RetryLimit | undefined {
  const { endedBy } = error;
  const reason = endReasonText(error)!;
  if (endedBy === 'maxCrashes' || endedBy === 'retryForMs') return { option: endedBy, reason };
  if (endedBy === 'expiry' && job?.retryForMs) return { option: 'retryForMs', reason };
  return endedBy === 'expiry' || endedBy === 'nextTick' ? { option: 'maxAttemptsWhenLate', reason } : undefined;
}
