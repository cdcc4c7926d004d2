/**
 * A job's mark is stored in `group_position`, as a negative number. The indexes by position then put marked jobs first,
 * and every release carries the column from state to state and resets it when it replaces a job. This is a stored
 * format.
 */
import type { JobMark } from '@holdfast/contract';
import type { LeaseKey } from './lease-rows.js';

/** Leaves space for positions up to 2^52 within the safe integers. */
const OFFSET = Number.MAX_SAFE_INTEGER - 1;

export interface MarkedLease extends LeaseKey {
  readonly is_waiting: 0 | 1;
}

export function markOf(stored: number | null = null): JobMark['state'] | undefined {
  if (stored === null || stored >= 0) return undefined;
  return stored % 2 === 0 ? 'working' : 'waiting';
}

export function withMark(position: number, mark: JobMark['state'] | undefined): number {
  return mark === undefined ? position : 2 * position + Number(mark === 'waiting') - OFFSET;
}

export function withoutMark(stored: number | null): number | null {
  return stored === null || stored >= 0 ? stored : Math.floor((stored + OFFSET) / 2);
}

/** `withMark` in SQL that all databases accept. `isWaiting` is 0 or 1. */
export function withMarkSql(position: string, isWaiting: string): string {
  return `2 * (${position}) + ${isWaiting} - ${OFFSET}`;
}

export function withoutMarkSql(column: string): string {
  return `case when ${column} < 0 then (${column} + ${OFFSET}) >> 1 else ${column} end`;
}
