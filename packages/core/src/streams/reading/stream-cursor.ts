/** A reader's place in a stream. Its text is `0` or `<writer>.<position>`, followed by `.<end>` in the last update. */
import type { StreamHead } from '../storage/stream-records.js';
import type { StreamUpdate } from './stream-update.js';

export interface Cursor {
  /** Absent from a malformed cursor, which no head accepts. */
  readonly writer?: string | undefined;
  readonly position: number;
}

/** Where a reader continues, and what it must be told about the way there. */
export interface Continuation extends Cursor {
  readonly reset: boolean;
  readonly dropped: number;
}

const CURSOR = /^(?:0|([\w-]+)\.([1-9]\d{0,14}))(?:\.(?:completed|dead|cancelled|missing))?$/;

export function parseCursor(text: string): Cursor {
  const match = CURSOR.exec(text);
  return match === null ? { position: 1 } : { writer: match[1], position: Number(match[2] ?? 0) };
}

export function formatCursor({ writer, position }: Cursor, end: StreamUpdate['end']): string {
  const place = position === 0 ? '0' : `${writer ?? 'unknown'}.${position}`;
  return end === undefined ? place : `${place}.${end}`;
}

/** @param cursor Absent until a new reader's first update. Even one at position 0 keeps `tail` from skipping values. */
export function continuation(cursor: Cursor | undefined, head: StreamHead | undefined, tail = Infinity): Continuation {
  const { writers = [], count = 0, dropped: firstStored = 0 } = head ?? {};
  const { writer, position: held = 0 } = cursor ?? {};
  const reset = held > 0 && !writers.some(([id, reached]) => id === writer && held <= reached);
  const from = reset ? 0 : held;
  const position = Math.max(from, firstStored, reset || cursor === undefined ? count - tail : 0);
  return { writer: writers.at(-1)?.[0], position, reset, dropped: position - from };
}

/** Whether the reader with the cursor `after` has had this end. A completed job's deletion is not another end. */
export function repeatsEnd(after: string, { cursor, end, reset }: StreamUpdate): boolean {
  return end !== undefined && ((cursor === after && !reset) || (end === 'missing' && after.endsWith('.completed')));
}
