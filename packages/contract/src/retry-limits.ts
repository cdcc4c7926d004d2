/** The limits that end the retries of a job before its `maxAttempts` does. Workers apply them, not stores. */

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
