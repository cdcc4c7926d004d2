import type { JobError } from '@holdfast/contract';
import { type ErrorKind, errorKind, OTHER_ERRORS, STORE_LIMITS } from '@holdfast/contract/rules';

/** The dead jobs that share a queue, a name and an error fingerprint. */
export interface DeadCell {
  readonly group: DeadErrors;
  readonly queue: string;
  readonly name: string;
  readonly number: number;
  count: number;
  firstAtMs: number;
  lastAtMs: number;
}

/** The dead jobs that share an error fingerprint. */
export interface DeadErrors {
  readonly kind: ErrorKind;
  /** Keyed by queue and name. */
  readonly cells: Map<string, DeadCell>;
  count: number;
  /** Ids of the most recent dead jobs, newest first. Some may no longer exist. */
  readonly latest: number[];
}

/**
 * Groups dead jobs by error. A dead job stores its cell number where a completed job stores its token, so grouping
 * costs no memory per job. The groups are not persisted: both the engine and replay update them on death, redrive and
 * removal. First and last times cover the deaths seen since the cell was last empty.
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
  enter(queue: string, name: string, error: JobError, id: number, atMs: number): number {
    const group = this.#groupFor(errorKind(error));
    const cell = this.#cellFor(group, queue, name, atMs);
    cell.count++;
    cell.firstAtMs = Math.min(cell.firstAtMs, atMs);
    cell.lastAtMs = Math.max(cell.lastAtMs, atMs);
    group.count++;
    putFirst(group.latest, id);
    return cell.number;
  }

  /** Uncounts a job that was redriven or deleted. */
  leave(number: number): void {
    const cell = this.#cells[number];
    if (cell === undefined) return;
    const { group } = cell;
    group.count--;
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
    const group: DeadErrors = { kind, cells: new Map(), count: 0, latest: [] };
    this.#groups.set(kind.fingerprint, group);
    return group;
  }

  #cellFor(group: DeadErrors, queue: string, name: string, atMs: number): DeadCell {
    const key = keyOf(queue, name);
    const known = group.cells.get(key);
    if (known !== undefined) return known;
    const number = this.#free.pop() ?? this.#cells.length;
    const cell: DeadCell = { group, queue, name, number, count: 0, firstAtMs: atMs, lastAtMs: atMs };
    this.#cells[number] = cell;
    group.cells.set(key, cell);
    return cell;
  }
}

function putFirst(latest: number[], id: number): void {
  const known = latest.indexOf(id);
  const freed = known >= 0 ? known : Math.min(latest.length, STORE_LIMITS.deadGroupSamples - 1);
  for (let index = freed; index > 0; index--) latest[index] = latest[index - 1]!;
  latest[0] = id;
}

function keyOf(queue: string, name: string): string {
  return `${queue.length} ${queue}${name}`;
}
