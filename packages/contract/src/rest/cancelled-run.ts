import type { JobError } from '../job-error.js';

/**
 * What a handler did after an operator cancelled its running job, as reported by the worker. Times are epoch
 * milliseconds.
 */
export interface HandlerAfterCancel {
  readonly attempt: number;
  /**
   * When the handler's signal was aborted. Absent if the worker has not learned of the cancellation, or did so only
   * after the handler ended.
   */
  readonly heardAtMs?: number;
  /** Absent while the handler is running. */
  readonly endedAtMs?: number;
  /**
   * - `stopped`: the handler rejected with the abort reason of its signal.
   * - `returned`: it returned normally, which does not show whether it finished its work.
   * - `failed`: it threw any other error.
   */
  readonly ended?: 'stopped' | 'returned' | 'failed';
  /** The error that the handler threw, if `ended` is `failed`. */
  readonly error?: JobError;
}

/** The timeline of cancelling a running job: the request, the abort signal, and how the handler ended. */
export interface CancelledRun extends HandlerAfterCancel {
  readonly worker: string;
  /** When the cancellation was recorded. Any result that the handler returns after this is discarded. */
  readonly requestedAtMs: number;
  /**
   * Whether the worker has reported, or can still report, what the handler did. False if the worker is in another
   * process or was closed (also by a restart), or if the run is no longer among the last 1,000.
   */
  readonly known: boolean;
}
