import type { IdRange } from '@holdfast/contract/rules';
import type { Lane, QueueLanes } from '../scheduling/lane.js';
import type { JobTable } from './job-table.js';

/** Which jobs are meant: all that match everything. Without a queue, those of Holdfast's own queues are left out. */
export interface ScanFilter {
  readonly state: number | undefined;
  readonly queue: string | undefined;
  readonly name: string | undefined;
  /** Only these ids are visited. Highest range first. */
  readonly ids?: readonly IdRange[] | undefined;
  /** What else the table itself can tell. */
  readonly test?: ((slot: number) => boolean) | undefined;
  /** What only the disk can tell: asked last. */
  readonly readingTest?: ((slot: number) => boolean) | undefined;
}

/** What one scan may cost: it stops with the first that is used up, and the next one goes on there. */
export interface ScanBudget {
  /** Places of the table that are looked at. */
  readonly slots: number;
  /** Jobs of the right state, queue and name that are looked at. */
  readonly jobs: number;
  /** Whether no more is to be read from the disk. */
  readonly isReadEnough?: (() => boolean) | undefined;
}

export interface ScanPage {
  /** Newest first. */
  readonly slots: number[];
  /** Where the next page begins (ids below it), or 0 if nothing is left. */
  readonly nextBelowId: number;
  /** Jobs of the right state, queue and name that were looked at. */
  readonly scanned: number;
  /** All jobs of the right state, queue and name, from the counters. */
  readonly candidates: number;
}

/** Slots that one scan visits: about a millisecond. The caller continues from `nextBelowId`. */
export const SCAN_SLOTS_MAX = 50_000;

const ALL_IDS: readonly IdRange[] = [{ from: 0, below: Number.POSITIVE_INFINITY }];

/** The jobs that match, newest first, with ids below `belowId`. */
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
  let looked = 0;
  let scanned = 0;
  walkRanges(table, filter, belowId, (slot) => {
    if (scanned === candidates) return false;
    if (looked === budget.slots || scanned === budget.jobs || budget.isReadEnough?.()) {
      nextBelowId = columns.id[slot]! + 1;
      return false;
    }
    looked++;
    if (!matchesFilter(table, filter, slot)) return true;
    const matches = (filter.test?.(slot) ?? true) && (filter.readingTest?.(slot) ?? true);
    if (matches && slots.length === limit) {
      nextBelowId = columns.id[slots[limit - 1]!]!;
      return false;
    }
    scanned++;
    if (matches) slots.push(slot);
    return true;
  });
  return { slots, nextBelowId, scanned, candidates };
}

/** Visits the slots in the filter's id ranges by falling id, until `visit` returns false. */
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

/** Whether state, queue and name of one job match. */
function matchesFilter(table: JobTable, filter: ScanFilter, slot: number): boolean {
  return (
    (filter.state === undefined || table.columns.state[slot] === filter.state) &&
    laneMatches(table.shapeOf(slot).lane, filter)
  );
}

/** How many jobs match by state, queue and name: exact, from the counters. */
export function countJobs(table: JobTable, filter: ScanFilter): number {
  const { queue: name } = filter;
  if (name !== undefined) return countIn(table.shapes.queue(name), filter);
  let sum = 0;
  for (const queue of table.shapes.queues()) if (!queue.isInternal) sum += countIn(queue, filter);
  return sum;
}

/** The same of one queue. */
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
