import { insertRows } from './inserts.js';
import type { SqlValue } from './sql-text.js';
import type { Moment, StatementContext } from './statement-context.js';

export interface NewEvent {
  readonly kind: string;
  readonly queue_id: number;
  readonly number?: number;
  readonly name?: string;
  readonly attempt?: number;
  readonly worker?: string;
  readonly error_class?: string;
  readonly error_message?: string;
  readonly actor?: string;
  readonly count?: number;
}

const COLUMNS = ['number', 'name', 'attempt', 'worker', 'error_class', 'error_message', 'actor', 'count'] as const;

/** Writes events, if any process is listening. */
export async function writeEvents(db: StatementContext, moment: Moment, events: readonly NewEvent[]): Promise<void> {
  if (!moment.hasListeners) return;
  const rows = events.map((event) => ({
    at_ms: moment.atMs,
    kind: event.kind,
    queue_id: event.queue_id,
    ...(Object.fromEntries(COLUMNS.map((column) => [column, event[column] ?? null])) as Record<string, SqlValue>),
  }));
  await insertRows(db, 'hf.event', rows);
}

export function jobEvent(
  kind: string,
  { queue_id, number, name }: Pick<Required<NewEvent>, 'queue_id' | 'number' | 'name'>,
): NewEvent {
  return { kind, queue_id, number, name };
}
