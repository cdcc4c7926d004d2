import type { LeaseExpiry } from '../queue-status.js';
import type { ProcessIdentity, Takeover } from '../sharing-report.js';
import type { Alert } from './alerts.js';
import type { ActivityEntry } from './routes.js';
import type { ServerTime } from './shared.js';

/** Something that happened to a process, the store or a lease. */
export type Incident =
  | { readonly kind: 'started' | 'stopped'; readonly atMs: number; readonly process: ProcessIdentity }
  /** The process ended without shutting down, after `lastSeenAtMs`, which is also its `atMs` in the admin API. */
  | {
      readonly kind: 'crashed';
      readonly atMs: number;
      readonly process: ProcessIdentity;
      readonly lastSeenAtMs: number;
      /** How long no process was running. Absent if another one carried on. */
      readonly downMs?: number;
    }
  | ({ readonly kind: 'takeover' } & Takeover)
  /** The store rejected new jobs from `atMs` until `untilMs`. */
  | { readonly kind: 'diskFull'; readonly atMs: number; readonly untilMs: number }
  | ({ readonly kind: 'leaseExpired' | 'leaseInterrupted' } & LeaseExpiry);

export type HistoryEvent =
  | Incident
  | { readonly kind: 'alert'; readonly atMs: number; readonly alert: Alert }
  | { readonly kind: 'action'; readonly atMs: number; readonly action: ActivityEntry };

/**
 * GET history/events?fromMs&toMs&queue&kind. `kind` is a comma-separated list, and `queue` omits the events of other
 * queues.
 */
export interface HistoryEventsResponse extends ServerTime {
  /** Newest first. At most 200 of each kind, so that a flood of one kind does not hide the others. */
  readonly events: readonly HistoryEvent[];
  /** Whether older events in the range were omitted. */
  readonly more: boolean;
}
