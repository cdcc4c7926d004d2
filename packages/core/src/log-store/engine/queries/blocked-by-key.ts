import type { BlockReason } from '@holdfast/contract';
import type { DebounceExemptions } from '@holdfast/contract/internal';
import { NO_GROUP } from '../../state/groups/group-table.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';

/**
 * Returns a test for the dead debounced jobs that another job with their key keeps from being retried. See
 * `JobStore.redrive`. The test is valid until the table changes, and expects that each job it lets pass is retried.
 */
export function blockedByKeyTest(
  table: JobTable,
  nowMs: number,
  { isSingleJob, includeSuperseded }: DebounceExemptions,
): (slot: number) => boolean {
  const isSuperseded = table.debounces.supersededTest((slot) => table.shapeOf(slot).queue, includeSuperseded);
  const takenByGroups = new Set<string>();
  return (slot) => {
    const key = table.debounces.keyOf(slot);
    if (key === undefined) return false;
    const { queue } = table.shapeOf(slot).lane;
    const name = `${queue.name}\0${key}`;
    if (queue.sparesGroups && table.groups.of(slot) !== NO_GROUP) {
      takenByGroups.add(name);
      return false;
    }
    if (takenByGroups.has(name)) return true;
    if (table.keys.holders(queue.name, key).some((holder) => !table.isOver(holder, nowMs))) return true;
    return !(isSingleJob && table.columns.marks.has(slot)) && isSuperseded(slot);
  };
}

/** The slots for `SelectionPlan.blocked`. */
export function blockedAmong(
  table: JobTable,
  slots: readonly number[],
  nowMs: number,
  exemptions: DebounceExemptions,
): [slot: number, reason: BlockReason][] {
  const isBlocked = blockedByKeyTest(table, nowMs, exemptions);
  return slots.flatMap((slot): [number, BlockReason][] => {
    if (table.hasFailed(slot)) return [[slot, 'neverStarted']];
    return table.columns.state[slot] === STATE.dead && isBlocked(slot) ? [[slot, 'debounced']] : [];
  });
}
