import type { GroupLanes } from '../groups/group-lanes.js';
import type { JobColumns } from '../jobs/job-columns.js';
import type { QueueLanes } from './lane.js';
import type { ReadyJobs } from './ready-jobs.js';

/** The maximum number of lanes visited, and of jobs visited per lane. The jobs take one or two milliseconds. */
const VISITED_MAX = 200_000;

/**
 * The time since which the queue's longest-waiting ready job has been runnable, or `undefined` if none is ready.
 *
 * Within one priority, jobs are visited in rank order, and no job was runnable more than `rankLeadMs` before its rank,
 * so a few visits suffice. If a lane has mixed priorities, all jobs ahead of the last priority are visited, up to
 * 200,000. The same applies to the lanes of a queue.
 */
export function oldestReadyAtMs(
  columns: JobColumns,
  queue: QueueLanes,
  rankLeadMs: number,
  grouped?: GroupLanes,
): number | undefined {
  let oldest = Number.POSITIVE_INFINITY;
  let left = VISITED_MAX;
  queue.readyLanes.visitLanes(({ ready }) => {
    if (endsSearch(columns, ready.top, queue.lastUngroupedPriority, oldest + rankLeadMs)) return false;
    oldest = oldestIn(columns, ready, rankLeadMs, oldest);
    return --left > 0;
  });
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
  const { runAtMs } = columns;
  const { lastPriority } = ready;
  let oldest = oldestElsewhere;
  let left = VISITED_MAX;
  ready.visitDown((slot) => {
    if (endsSearch(columns, slot, lastPriority, oldest + rankLeadMs)) return false;
    oldest = Math.min(oldest, runAtMs[slot]!);
    return --left > 0;
  });
  return oldest;
}

/** Whether this job and all that rank after it have the same priority, and a rank time of at least `rankAtMs`. */
function endsSearch(columns: JobColumns, slot: number, lastPriority: number, rankAtMs: number): boolean {
  return columns.priority[slot] === lastPriority && columns.rankAtMs[slot]! >= rankAtMs;
}
