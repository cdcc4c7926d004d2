import { NO_GROUP } from '../../state/groups/group-table.js';
import type { JobTable } from '../../state/jobs/job-table.js';

/** The slots for `SelectionPlan.superseded` and `SelectionPlan.expiring`. */
export function staleAmong(table: JobTable, slots: readonly number[]): { superseded: number[]; expiring: number[] } {
  const { keyHistory, runMetas, groups, expiries } = table;
  const candidates = slots.filter((slot) => table.staleCandidates.has(slot));
  const byKept = keyHistory.supersededAmong(candidates);
  const byDeleted = (slot: number) => keyHistory.unrecorded.has(slot) || runMetas.at(slot)?.superseded;
  const holdsGroup = (slot: number) => table.shapeOf(slot).lane.queue.sparesGroups && groups.of(slot) !== NO_GROUP;
  return {
    superseded: candidates.filter((slot) => (byKept.has(slot) || byDeleted(slot)) && !holdsGroup(slot)),
    expiring: candidates.filter((slot) => expiries.had(slot)),
  };
}

/** See `SelectionPlan.mayBeStale`. */
export function mayBeStale(table: JobTable, name: string | undefined): boolean {
  return table.staleCandidates.values().some((slot) => {
    const { queue } = table.shapeOf(slot).lane;
    return name === undefined ? !queue.isInternal : queue.name === name;
  });
}
