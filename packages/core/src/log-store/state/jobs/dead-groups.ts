import type { JobError } from '@holdfast/contract';
import { type ErrorKind, errorKind, OTHER_ERRORS, STORE_LIMITS } from '@holdfast/contract/internal';

/** The dead jobs that share a queue, a name and an error fingerprint. */
export interface DeadCell {
  readonly group: DeadErrors;
  readonly queue: string;
  readonly name: string;
  readonly number: number;
  count: number;
  /** The earliest death, and the latest ones, newest first. Unknown from when one of them leaves until a query. */
  first: Death | undefined;
  latest: Death[] | undefined;
}

/** The dead jobs that share an error fingerprint. */
export interface DeadErrors {
  readonly kind: ErrorKind;
  /** Keyed by queue and name. */
  readonly cells: Map<string, DeadCell>;
  count: number;
}

export interface Death {
  readonly id: number;
  readonly atMs: number;
  /** The job's position in the order in which jobs ended. */
  readonly order: number;
}

/**
 * Groups dead jobs by error. A dead job stores its cell number where a completed job stores its token, so grouping
 * costs no memory per job. The groups are not persisted: both the engine and replay update them on death, redrive and
 * removal.
 */
export class DeadGroups {
  readonly #groups = new Map<string, DeadErrors>();
  /** Cell number 0 means no cell. */
  readonly #cells: (DeadCell | undefined)[] = [undefined];
  readonly #free: number[] = [];

  get groups(): Iterable<DeadErrors> {
    return this.#groups.values();
  }

  get size(): number {
    return this.#groups.size;
  }

  group(fingerprint: string): DeadErrors | undefined {
    return this.#groups.get(fingerprint);
  }

  cell(number: number): DeadCell | undefined {
    return this.#cells[number];
  }

  /** Counts a job that has died. @returns its cell number */
  enter(queue: string, name: string, error: JobError, id: number, atMs: number, order = atMs): number {
    const group = this.#groupFor(errorKind(error));
    const death = { id, atMs, order };
    const cell = this.#cellFor(group, queue, name, death);
    cell.count++;
    group.count++;
    // A compacted log replays dead jobs in the order in which they were moved.
    if (cell.first !== undefined && order < cell.first.order) cell.first = death;
    if (cell.latest !== undefined) addToLatest(cell.latest, death);
    return cell.number;
  }

  /** Uncounts a job that was redriven or deleted. */
  leave(number: number, id: number): void {
    const cell = this.#cells[number];
    if (cell === undefined) return;
    const { group } = cell;
    group.count--;
    if (cell.first?.id === id) cell.first = undefined;
    if (cell.latest?.some((death) => death.id === id)) cell.latest = undefined;
    if (--cell.count > 0) return;
    group.cells.delete(keyOf(cell.queue, cell.name));
    this.#cells[number] = undefined;
    this.#free.push(number);
    if (group.count === 0) this.#groups.delete(group.kind.fingerprint);
  }

  #groupFor(kind: ErrorKind): DeadErrors {
    const known = this.#groups.get(kind.fingerprint);
    if (known !== undefined) return known;
    if (this.#groups.size >= STORE_LIMITS.deadGroupsMax && kind !== OTHER_ERRORS) return this.#groupFor(OTHER_ERRORS);
    const group: DeadErrors = { kind, cells: new Map(), count: 0 };
    this.#groups.set(kind.fingerprint, group);
    return group;
  }

  #cellFor(group: DeadErrors, queue: string, name: string, first: Death): DeadCell {
    const key = keyOf(queue, name);
    const known = group.cells.get(key);
    if (known !== undefined) return known;
    const number = this.#free.pop() ?? this.#cells.length;
    const cell: DeadCell = { group, queue, name, number, count: 0, first, latest: [] };
    this.#cells[number] = cell;
    group.cells.set(key, cell);
    return cell;
  }
}

/** Keeps the latest few deaths, newest first. */
export function addToLatest(latest: Death[], death: Death): void {
  const older = latest.findIndex(({ order }) => order <= death.order);
  latest.splice(older >= 0 ? older : latest.length, 0, death);
  if (latest.length > STORE_LIMITS.deadGroupSamples) latest.pop();
}

function keyOf(queue: string, name: string): string {
  return `${queue.length} ${queue}${name}`;
}
