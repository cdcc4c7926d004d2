/** How every store orders, pages and summarizes its groups of dead jobs. */
import type { DeadGroup, DeadGroupPage, DeadGroupQuery } from '../dead-group.js';
import { CursorInvalidError } from '../errors.js';
import type { PageRequest } from '../job-selection.js';
import { STORE_LIMITS } from './bounds.js';
import { compareKeys } from './entries.js';
import type { ErrorKind } from './error-fingerprint.js';

/** A cursor is the position of the last group that was returned. */
const CURSOR = /^(\d{1,15})\.([0-9a-z-]{1,40})$/;

type Position = Pick<DeadGroup, 'count' | 'fingerprint'>;

/**
 * Returns one page of the groups, largest first.
 * @throws CursorInvalidError
 */
export function pageOfGroups<Group extends Position>(
  all: readonly Group[],
  { limit, cursor }: PageRequest,
  cursorPattern = CURSOR,
): Omit<DeadGroupPage, 'groups'> & { readonly groups: readonly Group[] } {
  const after = cursor === undefined ? undefined : groupPosition(cursor, cursorPattern);
  const rest = all.filter((group) => after === undefined || largestFirst(group, after) > 0).sort(largestFirst);
  const last = rest.length > limit ? rest[limit - 1] : undefined;
  return {
    groups: rest.slice(0, limit),
    ...(last && { next: `${last.count}.${last.fingerprint}` }),
    total: { value: all.length, relation: 'exact' },
  };
}

/** Returns a test for the conditions that a query adds to a filter. */
export function groupMatcher({ fingerprints, lastDeadFromMs = 0 }: Omit<DeadGroupQuery, 'limit'>) {
  const wanted = fingerprints && new Set(fingerprints);
  return ({ fingerprint, lastDeadAtMs }: Pick<DeadGroup, 'fingerprint' | 'lastDeadAtMs'>): boolean =>
    lastDeadAtMs >= lastDeadFromMs && (wanted?.has(fingerprint) ?? true);
}

/** @throws CursorInvalidError */
export function groupPosition(cursor: string, pattern = CURSOR): Position {
  const [, count, fingerprint] = pattern.exec(cursor) ?? [];
  if (fingerprint === undefined) throw new CursorInvalidError();
  return { count: Number(count), fingerprint };
}

function largestFirst(one: Position, other: Position): number {
  return other.count - one.count || compareKeys(one.fingerprint, other.fingerprint);
}

/** The text that `DeadGroupFilter.text` searches. */
export function groupText({ errorClass, message, frame = '' }: ErrorKind): string {
  return `${errorClass}: ${message} ${frame}`;
}

/** Adds up the counts for each value of a field, and returns the largest sums first. Plans use this too. */
export function largestCounts<Field extends 'queue' | 'name'>(
  rows: readonly (Partial<Record<Field, string | undefined>> & { count: number })[],
  field: Field,
  limit: number = STORE_LIMITS.planQueuesMax,
) {
  const counts = new Map<string, number>();
  for (const { [field]: value, count } of rows) {
    if (value !== undefined) counts.set(value, (counts.get(value) ?? 0) + count);
  }
  return [...counts]
    .sort(([one, count], [other, otherCount]) => otherCount - count || (one < other ? -1 : 1))
    .slice(0, limit)
    .map(([value, count]) => ({ [field]: value, count }) as Record<Field, string> & { count: number });
}
