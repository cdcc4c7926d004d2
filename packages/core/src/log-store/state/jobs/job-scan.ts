import type { IdRange } from '@holdfast/contract/internal';
import type { Lane, QueueLanes } from '../scheduling/lane.js';
import type { JobTable } from './job-table.js';

/** A job must match every field. Without a `queue`, internal queues are excluded. */
export interface ScanFilter {
  readonly state: number | undefined;
  readonly queue: string | undefined;
  readonly name: string | undefined;
  /** Only these ids are visited. Highest range first. */
  readonly ids?: readonly IdRange[] | undefined;
  /** An additional test that needs only the in-memory table. */
  readonly test?: ((slot: number) => boolean) | undefined;
  /** An additional test that reads from disk. It runs last. */
  readonly readingTest?: ((slot: number) => boolean) | undefined;
}

/** Limits on one scan. The scan stops at the first limit it reaches, and the next scan resumes there. */
export interface ScanBudget {
  /** Maximum number of slots to visit. */
  readonly slots: number;
  /** Maximum number of jobs with matching state, queue and name to test. */
  readonly jobs: number;
  /** Returns true once the scan has read enough from disk. */
  readonly isReadEnough?: (() => boolean) | undefined;
}

export interface ScanPage {
  /** Newest first. */
  readonly slots: number[];
  /** The `belowId` of the next page, or 0 on the last page. */
  readonly nextBelowId: number;
  /** The number of jobs with matching state, queue and name that were tested. */
  readonly scanned: number;
  /** The total number of jobs with matching state, queue and name, taken from the counters. */
  readonly candidates: number;
}

/** Default number of slots per scan, which takes about a millisecond. */
export const SCAN_SLOTS_MAX = 50_000;

const ALL_IDS: readonly IdRange[] = [{ from: 0, below: Number.POSITIVE_INFINITY }];

/** Finds matching jobs with ids below `belowId`, newest first. */
export function scanJobs(
  table: JobTable,
  filter: ScanFilter,
  belowId: number,
  limit: number,
  budget: ScanBudget = { slots: SCAN_SLOTS_MAX, jobs: SCAN_SLOTS_MAX },
): ScanPage {
  const { columns } = table;
  const candidates = countJobs(table, filter);
  const slots: number[] = [];
  let nextBelowId = 0;
  let visited = 0;
  let scanned = 0;
  let scannedToLastMatch = 0;
  walkRanges(table, filter, belowId, (slot) => {
    if (scanned === candidates) return false;
    if (visited === budget.slots || scanned === budget.jobs || budget.isReadEnough?.()) {
      nextBelowId = columns.id[slot]! + 1;
      return false;
    }
    visited++;
    if (!matchesFilter(table, filter, slot)) return true;
    const matches = (filter.test?.(slot) ?? true) && (filter.readingTest?.(slot) ?? true);
    if (matches && slots.length === limit) {
      nextBelowId = columns.id[slots[limit - 1]!]!;
      // The next page scans the jobs after the last match again.
      scanned = scannedToLastMatch;
      return false;
    }
    scanned++;
    if (!matches) return true;
    slots.push(slot);
    scannedToLastMatch = scanned;
    return true;
  });
  return { slots, nextBelowId, scanned, candidates };
}

/** Visits the slots in the filter's id ranges in descending id order, until `visit` returns false. */
function walkRanges(table: JobTable, filter: ScanFilter, belowId: number, visit: (slot: number) => boolean): void {
  const { id } = table.columns;
  let continues = true;
  for (const { from, below } of filter.ids ?? ALL_IDS) {
    if (from >= belowId) continue;
    table.ids.walkDown(Math.min(below, belowId), filter.state, (slot) => {
      if (id[slot]! < from) return false;
      continues = visit(slot);
      return continues;
    });
    if (!continues) return;
  }
}

/** Tests only state, queue and name. */
function matchesFilter(table: JobTable, filter: ScanFilter, slot: number): boolean {
  return (
    (filter.state === undefined || table.columns.state[slot] === filter.state) &&
    laneMatches(table.shapeOf(slot).lane, filter)
  );
}

/** The exact number of jobs with matching state, queue and name, taken from the counters. */
export function countJobs(table: JobTable, filter: ScanFilter): number {
  const { queue: name } = filter;
  if (name !== undefined) return countIn(table.shapes.queue(name), filter);
  let sum = 0;
  for (const queue of table.shapes.queues()) if (!queue.isInternal) sum += countIn(queue, filter);
  return sum;
}

/** Like `countJobs`, for one queue. */
export function countIn(queue: QueueLanes | undefined, { name, state }: ScanFilter): number {
  const counts = name === undefined ? queue?.stateCounts : queue?.lane(name)?.counts;
  if (counts === undefined) return 0;
  return state === undefined ? counts.reduce((sum, count) => sum + count, 0) : counts[state]!;
}

function laneMatches(lane: Lane, filter: ScanFilter): boolean {
  return (
    (filter.queue === undefined ? !lane.queue.isInternal : lane.queue.name === filter.queue) &&
    (filter.name === undefined || lane.name === filter.name)
  );
}
