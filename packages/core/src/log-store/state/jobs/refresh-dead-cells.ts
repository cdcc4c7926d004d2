import { STORE_LIMITS } from '@holdfast/contract/rules';
import { addToLatest, type DeadCell, type Death } from './dead-groups.js';
import type { JobTable } from './job-table.js';

/** Finds the first and the latest deaths of the cells in which they are unknown. */
export function refreshDeadCells(table: JobTable): void {
  const cells = [...table.deaths.groups].flatMap((group) => [...group.cells.values()]);
  const withoutFirst = cells.filter(({ first }) => first === undefined);
  for (const [cell, death] of findDeaths(table, withoutFirst, 'oldest', 1)) {
    if (cell.first === undefined || death.order < cell.first.order) cell.first = death;
  }
  const withoutLatest = cells.filter(({ latest }) => latest === undefined);
  for (const [cell, death] of findDeaths(table, withoutLatest, 'newest', STORE_LIMITS.deadGroupSamples)) {
    cell.latest ??= [];
    addToLatest(cell.latest, death);
  }
}

/** Returns up to `limit` deaths per cell from each ring of its queue. Walks a ring once, and only as far as needed. */
function findDeaths(table: JobTable, cells: DeadCell[], from: 'oldest' | 'newest', limit: number): [DeadCell, Death][] {
  const { id, updatedAtMs } = table.columns;
  const found: [DeadCell, Death][] = [];
  for (const queue of new Set(cells.map((cell) => cell.queue))) {
    const { dead, spared, deadMembers } = table.shapes.queue(queue)!;
    const ofQueue = cells.filter((cell) => cell.queue === queue);
    for (const ring of [dead, spared, deadMembers]) {
      const missing = new Map(ofQueue.map(({ number, count }) => [number, Math.min(count, limit)]));
      ring.walk(from, (slot, number, order) => {
        const count = missing.get(number);
        if (count === undefined) return true;
        found.push([table.deaths.cell(number)!, { id: id[slot]!, atMs: updatedAtMs[slot]!, order }]);
        if (count > 1) missing.set(number, count - 1);
        else missing.delete(number);
        return missing.size > 0;
      });
    }
  }
  return found;
}
