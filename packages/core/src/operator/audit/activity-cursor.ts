import { END_POSITION } from '../records/entry-records.js';
import { positionOfCursor } from '../records/job-records.js';
import type { Positions } from '../records/records.js';

const PREFIX = 'a.';

/** Encodes the positions in the collections of the audit trail. */
export function cursorOf(positions: Positions): string {
  return PREFIX + positions.map((position = '') => Buffer.from(position).toString('base64url')).join('.');
}

/**
 * Decodes a cursor for `collections` collections, of which the last holds jobs. Any other text is taken as a cursor of
 * `browse`, which the first release returned, and the store checks it.
 */
export function positionsOf(cursor: string, collections: number): Positions {
  const parts = cursor.slice(PREFIX.length).split('.');
  if (!cursor.startsWith(PREFIX) || parts.length !== collections) {
    return [END_POSITION, positionOfCursor(cursor)].slice(-collections);
  }
  return parts.map((part) => (part === '' ? undefined : Buffer.from(part, 'base64url').toString()));
}
