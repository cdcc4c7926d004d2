import {
  CursorInvalidError,
  type DeadGroup,
  type DeadGroupFilter,
  type DeadGroupPage,
  type PageRequest,
} from '@holdfast/contract';
import { containsText, isInternalQueue, STORE_LIMITS } from '@holdfast/contract/rules';
import { formatId } from '../../identity.js';
import { addToLatest, type DeadCell, type DeadErrors, type Death } from '../../state/jobs/dead-groups.js';
import type { JobTable } from '../../state/jobs/job-table.js';

const CURSOR = /^(\d{1,10})\.([0-9a-z-]{1,40})$/;

/** A page cursor: the sort key of the last group returned. */
interface Place {
  readonly count: number;
  readonly fingerprint: string;
}

/**
 * Returns one page of dead jobs grouped by error, largest group first.
 * @throws CursorInvalidError
 */
export function deadGroupList(
  table: JobTable,
  storeTag: string,
  filter: DeadGroupFilter,
  { limit, cursor }: PageRequest,
): DeadGroupPage {
  const after = cursor === undefined ? undefined : placeIn(cursor);
  refreshDeadCells(table);
  const found: { readonly place: Place; readonly cells: readonly DeadCell[]; readonly errors: DeadErrors }[] = [];
  for (const errors of table.deaths.groups) {
    const cells = newCells(matchingCells(errors, filter), filter);
    const count = cells.reduce((sum, cell) => sum + cell.count, 0);
    if (count > 0) found.push({ place: { count, fingerprint: errors.kind.fingerprint }, cells, errors });
  }
  found.sort((one, other) => inOrder(one.place, other.place));
  const rest = after === undefined ? found : found.filter(({ place }) => inOrder(place, after) > 0);
  const groups = rest.slice(0, limit).map(({ errors, cells }) => shown(errors, cells, storeTag));
  const last = rest[limit - 1];
  return {
    groups,
    ...(last === undefined || rest.length === limit ? {} : { next: `${last.place.count}.${last.place.fingerprint}` }),
    total: { value: found.length, relation: 'exact' },
  };
}

function placeIn(cursor: string): Place {
  const [, count, fingerprint] = cursor.match(CURSOR) ?? [];
  if (count === undefined || fingerprint === undefined) throw new CursorInvalidError();
  return { count: Number(count), fingerprint };
}

function inOrder(one: Place, other: Place): number {
  if (one.count !== other.count) return other.count - one.count;
  if (one.fingerprint === other.fingerprint) return 0;
  return one.fingerprint < other.fingerprint ? -1 : 1;
}

function matchingCells({ kind, cells }: DeadErrors, { queue, name, errorClass, text }: DeadGroupFilter): DeadCell[] {
  if (errorClass !== undefined && errorClass !== kind.errorClass) return [];
  if (text !== undefined && !containsText(`${kind.errorClass}: ${kind.message} ${kind.frame ?? ''}`, text)) return [];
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
    queues: tally(cells, ({ queue }) => queue).map(([queue, count]) => ({ queue, count })),
    names: tally(cells, ({ name }) => name).map(([name, count]) => ({ name, count })),
    firstDeadAtMs: firstDeathOf(cells).atMs,
    lastDeadAtMs: latest[0]!.atMs,
    samples: latest.map(({ id }) => formatId(storeTag, id)),
  };
}

/** Counts jobs by queue or name, largest count first, up to `planQueuesMax` entries. */
function tally(cells: readonly DeadCell[], by: (cell: DeadCell) => string): [string, number][] {
  const counts = new Map<string, number>();
  for (const cell of cells) counts.set(by(cell), (counts.get(by(cell)) ?? 0) + cell.count);
  return [...counts]
    .sort(([one, count], [other, otherCount]) => otherCount - count || (one < other ? -1 : 1))
    .slice(0, STORE_LIMITS.planQueuesMax);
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
