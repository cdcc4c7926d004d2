import type { JobError, JobId } from './job.js';

interface EventOfJob {
  readonly id: JobId;
  readonly queue: string;
  readonly name: string;
}

interface EventOfAttempt extends EventOfJob {
  readonly attempt: number;
  readonly error: Pick<JobError, 'class' | 'message'>;
}

/** A store event without its cursor and time. */
export type StoreEventData =
  /** `count` jobs were durably added to the queue since its previous `enqueued` event. */
  | { readonly kind: 'enqueued'; readonly queue: string; readonly count: number }
  | ({ readonly kind: 'completed' | 'cancelled' | 'redriven' | 'removed' } & EventOfJob)
  /** An attempt failed and the job will be retried. */
  | ({ readonly kind: 'retried' } & EventOfAttempt)
  /** The final attempt failed. */
  | ({ readonly kind: 'dead' } & EventOfAttempt)
  /** Precedes the resulting `retried` or `dead` event. */
  | ({ readonly kind: 'leaseExpired'; readonly attempt: number; readonly worker: string } & EventOfJob)
  | { readonly kind: 'paused' | 'resumed'; readonly queue: string; readonly actor: string }
  /**
   * Log store only: the wall clock jumped by a second or more, or the machine was suspended. Negative means backwards.
   */
  | { readonly kind: 'clockJumped'; readonly byMs: number }
  /** Earlier events were missed. Query the store for the current state, then continue. */
  | { readonly kind: 'gap' };

export type StoreEventKind = StoreEventData['kind'];

/** Later events have cursors that compare greater as strings, even across restarts of the store. */
export type StoreEvent = StoreEventData & { readonly cursor: string; readonly atMs: number };

export interface EventsRequest {
  /** The cursor of the last event received. Default: only events from now on. */
  readonly after?: string;
  /** The kinds to receive. Default: all. A `gap` is always delivered. */
  readonly kinds?: readonly Exclude<StoreEventKind, 'gap'>[];
  /** Ends the iteration. */
  readonly signal?: AbortSignal;
}
