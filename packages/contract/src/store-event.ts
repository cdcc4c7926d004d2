import type { JobId } from './job.js';
import type { JobError } from './job-error.js';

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
  /** The job was completed, cancelled, retried after its death (`redriven`) or deleted (`removed`). */
  | ({ readonly kind: 'completed' | 'cancelled' | 'redriven' | 'removed' } & EventOfJob)
  /** An attempt failed and the job will be retried. */
  | ({ readonly kind: 'retried' } & EventOfAttempt)
  /** The job died. */
  | ({ readonly kind: 'dead' } & EventOfAttempt)
  /** A lease expired. `retried` or `dead` follows. */
  | ({ readonly kind: 'leaseExpired'; readonly attempt: number; readonly worker: string } & EventOfJob)
  /** The queue was paused or resumed. */
  | { readonly kind: 'paused' | 'resumed'; readonly queue: string; readonly actor: string }
  /**
   * Log store only: the wall clock jumped by a second or more, or the machine was suspended. A negative `byMs` means
   * backwards.
   */
  | { readonly kind: 'clockJumped'; readonly byMs: number }
  /**
   * You have missed events, so query the store for the current state. You receive this event even if `kinds` does not
   * list it.
   */
  | { readonly kind: 'gap' };

export type StoreEventKind = StoreEventData['kind'];

/** Later events have cursors that compare greater as strings, even across restarts of the store. */
export type StoreEvent = StoreEventData & { readonly cursor: string; readonly atMs: number };

export interface EventsRequest {
  /**
   * The `cursor` of the last event that you received. If the events after it are no longer buffered, you receive a
   * `gap`. On a database, so does a listener that resumes in another process.
   * @defaultValue Only events from now on
   */
  readonly after?: string;
  /**
   * The kinds to receive. A `gap` is always delivered.
   * @defaultValue All kinds
   */
  readonly kinds?: readonly Exclude<StoreEventKind, 'gap'>[];
  /** Ends the iteration. */
  readonly signal?: AbortSignal;
}
