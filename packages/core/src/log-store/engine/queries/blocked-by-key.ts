import { NO_GROUP } from '../../state/groups/group-table.js';
import type { JobTable } from '../../state/jobs/job-table.js';

/**
 * Returns a test for the dead debounced jobs that another job with their key keeps from being retried. See
 * `JobStore.redrive`. The test is valid until the table changes.
 */
export function blockedByKeyTest(table: JobTable, nowMs: number, isSingleJob = false): (slot: number) => boolean {
  const isSuperseded = table.debounces.supersededTest((slot) => table.shapeOf(slot).queue);
  return (slot) => {
    const key = table.debounces.keyOf(slot);
    const { queue } = table.shapeOf(slot).lane;
    if (key === undefined || (queue.sparesGroups && table.groups.of(slot) !== NO_GROUP)) return false;
    if (table.keys.holders(queue.name, key).some((holder) => !table.isOver(holder, nowMs))) return true;
    return !(isSingleJob && table.columns.marks.has(slot)) && isSuperseded(slot);
  };
}
