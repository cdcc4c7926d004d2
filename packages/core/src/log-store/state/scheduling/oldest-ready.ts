import type { GroupLanes } from '../groups/group-lanes.js';
import type { JobColumns } from '../jobs/job-columns.js';
import type { QueueLanes } from './lane.js';
import type { ReadyJobs } from './ready-jobs.js';

/** The maximum number of jobs visited per lane: one or two milliseconds. */
const VISITED_MAX = 200_000;

/**
 * The time since which the queue's longest-waiting ready job has been runnable, or `undefined` if none is ready.
 *
 * Within one priority, jobs are visited in rank order, and no job was runnable more than `rankLeadMs` before its rank,
 * so a few visits suffice. If a lane has mixed priorities, all jobs ahead of the last priority are visited, up to
 * 200,000.
 */
export function oldestReadyAtMs(
  columns: JobColumns,
  queue: QueueLanes,
  rankLeadMs: number,
  grouped?: GroupLanes,
): number | undefined {
  let oldest = Number.POSITIVE_INFINITY;
  for (const { ready } of queue.readyLanes.all()) oldest = oldestIn(columns, ready, rankLeadMs, oldest);
  if (grouped !== undefined) {
    const visitDown = (visit: (slot: number) => boolean) => grouped.visitDown(queue, visit);
    oldest = oldestIn(columns, { lastPriority: queue.lastGroupedPriority, visitDown }, rankLeadMs, oldest);
  }
  return oldest === Number.POSITIVE_INFINITY ? undefined : oldest;
}

function oldestIn(
  columns: JobColumns,
  ready: Pick<ReadyJobs, 'lastPriority' | 'visitDown'>,
  rankLeadMs: number,
  oldestElsewhere: number,
): number {
  const { runAtMs, rankAtMs, priority } = columns;
  const { lastPriority } = ready;
  let oldest = oldestElsewhere;
  let left = VISITED_MAX;
  ready.visitDown((slot) => {
    // All jobs below this one have the same priority and a later rank, so none can be older.
    if (priority[slot] === lastPriority && rankAtMs[slot]! - rankLeadMs >= oldest) return false;
    oldest = Math.min(oldest, runAtMs[slot]!);
    return --left > 0;
  });
  return oldest;
}
