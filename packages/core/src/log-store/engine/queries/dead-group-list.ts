import type { DeadGroup, DeadGroupFilter, DeadGroupPage, DeadGroupQuery } from '@holdfast/contract';
import {
  containsText,
  groupMatcher,
  groupText,
  isInternalQueue,
  largestCounts,
  pageOfGroups,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { formatId } from '../../identity.js';
import { addToLatest, type DeadCell, type DeadErrors, type Death } from '../../state/jobs/dead-groups.js';
import type { JobTable } from '../../state/jobs/job-table.js';

/**
 * Returns one page of dead jobs grouped by error, largest group first.
 * @throws CursorInvalidError
 */
export function deadGroupList(table: JobTable, storeTag: string, query: DeadGroupQuery): DeadGroupPage {
  refreshDeadCells(table);
  const matches = groupMatcher(query);
  const found = [];
  for (const errors of table.deaths.groups) {
    const cells = newCells(matchingCells(errors, query), query);
    const count = cells.reduce((sum, cell) => sum + cell.count, 0);
    const lastDeadAtMs = cells.reduce((last, { latest }) => Math.max(last, latest![0]!.atMs), 0);
    const group = { count, fingerprint: errors.kind.fingerprint, lastDeadAtMs, cells, errors };
    if (count > 0 && matches(group)) found.push(group);
  }
  const page = pageOfGroups(found, query);
  return { ...page, groups: page.groups.map(({ errors, cells }) => shown(errors, cells, storeTag)) };
}

function matchingCells({ kind, cells }: DeadErrors, { queue, name, errorClass, text }: DeadGroupFilter): DeadCell[] {
  if (errorClass !== undefined && errorClass !== kind.errorClass) return [];
  if (text !== undefined && !containsText(groupText(kind), text)) return [];
  return [...cells.values()].filter(
    (cell) =>
      (queue === undefined ? !isInternalQueue(cell.queue) : cell.queue === queue) &&
      (name === undefined || cell.name === name),
  );
}

/** Applies `firstDeadFromMs` to the group as a whole: keeps all of its cells or none. */
function newCells(cells: readonly DeadCell[], { firstDeadFromMs = 0 }: DeadGroupFilter): readonly DeadCell[] {
  return cells.length > 0 && firstDeathOf(cells).atMs < firstDeadFromMs ? [] : cells;
}

function shown({ kind }: DeadErrors, cells: readonly DeadCell[], storeTag: string): DeadGroup {
  const latest: Death[] = [];
  for (const cell of cells) for (const death of cell.latest!) addToLatest(latest, death);
  return {
    ...kind,
    count: cells.reduce((sum, cell) => sum + cell.count, 0),
    queues: largestCounts(cells, 'queue'),
    names: largestCounts(cells, 'name'),
    firstDeadAtMs: firstDeathOf(cells).atMs,
    lastDeadAtMs: latest[0]!.atMs,
    samples: latest.map(({ id }) => formatId(storeTag, id)),
  };
}

function firstDeathOf(cells: readonly DeadCell[]): Death {
  return cells.map(({ first }) => first!).reduce((first, death) => (death.order < first.order ? death : first));
}

/** Finds the first and the latest deaths of the cells in which they are unknown. */
function refreshDeadCells(table: JobTable): void {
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
