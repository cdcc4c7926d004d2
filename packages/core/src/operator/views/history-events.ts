import type { Clock, HistoryEvent, HistoryEventsResponse, JobStore } from '@holdfast/contract';
import { readPages } from '@holdfast/contract/internal';
import { INCIDENT_KINDS, lostAtMs, readIncidents, readLeaseExpiries } from '../../history/incidents/incident-table.js';
import type { Alerts } from '../alerts/alerts.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { SharedQueries } from './shared-queries.js';

export const EVENT_KINDS = [...INCIDENT_KINDS, 'alert', 'action'] as const;
const EVENTS_PER_KIND = 200;
const ACTIONS_PER_READ = 50;

interface EventsQuery {
  readonly fromMs?: number;
  readonly toMs?: number;
  readonly queue?: string;
  readonly kind?: readonly HistoryEvent['kind'][];
}

type Events = Omit<HistoryEventsResponse, 'serverTimeMs'>;

/** Lists incidents, alerts and operator actions on one timeline. */
export class HistoryEvents {
  readonly #store: JobStore;
  readonly #alerts: Alerts;
  readonly #activity: ActivityLog;
  readonly #queries: SharedQueries<Events>;

  constructor(store: JobStore, alerts: Alerts, activity: ActivityLog, clock: Pick<Clock, 'monotonicMs'>) {
    this.#store = store;
    this.#alerts = alerts;
    this.#activity = activity;
    this.#queries = new SharedQueries(clock, 0);
  }

  list(query: EventsQuery): Promise<Events> {
    return this.#queries.get(JSON.stringify(query), async () => {
      const { kind: kinds = EVENT_KINDS, ...range } = query;
      const found = await Promise.all(kinds.map((kind) => this.#read(kind, range)));
      const byKind = found.map((events) => events.filter((event) => matches(event, range)).sort(newestFirst));
      return {
        events: byKind.flatMap((events) => events.slice(0, EVENTS_PER_KIND)).sort(newestFirst),
        more: byKind.some(({ length }) => length > EVENTS_PER_KIND),
      };
    });
  }

  async #read(kind: HistoryEvent['kind'], { queue, ...range }: EventsQuery): Promise<HistoryEvent[]> {
    // The queue is filtered afterwards, so more must be read.
    const limit = queue === undefined ? EVENTS_PER_KIND + 1 : 5 * EVENTS_PER_KIND;
    switch (kind) {
      case 'action':
        return this.#actions(range, limit);
      case 'alert': {
        const { alerts } = await this.#alerts.list({ ...range, limit });
        return alerts.map((alert) => ({ kind, atMs: alert.firedAtMs, alert }));
      }
      case 'crashed': {
        // A crash is stored under the time at which it was noticed, which can be long after the range.
        const crashes = await readIncidents(this.#store, kind, { fromMs: range.fromMs });
        return crashes.map((crash) => ({ ...crash, atMs: crash.lastSeenAtMs }));
      }
      case 'leaseExpired':
      case 'leaseInterrupted': {
        const lost = await readLeaseExpiries(this.#store, { ...range, limit }, kind);
        return lost.map((lease) => ({ kind, ...lease, atMs: lostAtMs(lease) }));
      }
      default:
        return readIncidents(this.#store, kind, { ...range, limit });
    }
  }

  async #actions({ fromMs = 0, toMs = Infinity }: EventsQuery, limit: number): Promise<HistoryEvent[]> {
    const events: HistoryEvent[] = [];
    for await (const { entries } of readPages(({ cursor }) => this.#activity.list(ACTIONS_PER_READ, cursor))) {
      for (const action of entries) if (action.atMs <= toMs) events.push({ kind: 'action', atMs: action.atMs, action });
      if (events.length >= limit || entries.some(({ atMs }) => atMs < fromMs)) break;
    }
    return events;
  }
}

function matches(event: HistoryEvent, { fromMs = 0, toMs = Infinity, queue }: EventsQuery): boolean {
  return event.atMs >= fromMs && event.atMs <= toMs && (queue === undefined || concerns(event, queue));
}

/** An event that names no queue concerns all of them. */
function concerns(event: HistoryEvent, queue: string): boolean {
  if (event.kind === 'leaseExpired' || event.kind === 'leaseInterrupted') return event.queue === queue;
  if (event.kind === 'alert') return (event.alert.queue ?? queue) === queue;
  if (event.kind !== 'action') return true;
  const { target } = event.action;
  return (target.queue ?? target.filter?.queue ?? queue) === queue || target.toQueue === queue;
}

/** A process that crashes early was last seen at its start. */
function newestFirst(one: HistoryEvent, other: HistoryEvent): number {
  return other.atMs - one.atMs || Number(other.kind === 'crashed') - Number(one.kind === 'crashed');
}
