import { PairingHeaps } from '../collections/pairing-heaps.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { ranksBefore } from '../scheduling/job-heaps.js';
import type { Lane, QueueLanes } from '../scheduling/lane.js';

export const NO_ROW = 0;

/**
 * The ready jobs that have a group. A row holds those of one group with one name, in claim order, and exists only while
 * it has any. The `position` of such a job is its row.
 */
export class GroupLanes {
  readonly #columns: JobColumns;
  readonly #jobs: PairingHeaps;
  /** Indexed by group. */
  readonly #firstOfGroup = new SparseColumn('words');
  /** Indexed by row. In a free row, `#nextOfGroup` is the next free row. */
  readonly #lane: (Lane | undefined)[] = [undefined];
  readonly #group = new SparseColumn('words');
  readonly #nextOfGroup = new SparseColumn('words');
  readonly #nextOfQueue = new SparseColumn('words');
  readonly #previousOfQueue = new SparseColumn('words');
  #firstFree = NO_ROW;

  constructor(columns: JobColumns) {
    this.#columns = columns;
    this.#jobs = new PairingHeaps((first, second) => ranksBefore(columns, first, second));
  }

  /** NO_ROW if the group has no ready job. */
  firstOfGroup(group: number): number {
    return this.#firstOfGroup.at(group);
  }

  nextOfGroup(row: number): number {
    return this.#nextOfGroup.at(row);
  }

  /** Continues the list that starts at `QueueLanes.firstGroupLane`. */
  nextOfQueue(row: number): number {
    return this.#nextOfQueue.at(row);
  }

  laneOf(row: number): Lane {
    return this.#lane[row]!;
  }

  groupOf(row: number): number {
    return this.#group.at(row);
  }

  /** NONE if the row's last job was just removed. */
  firstJob(row: number): number {
    return this.#jobs.first(row);
  }

  add(slot: number, group: number, lane: Lane): void {
    let row = this.#firstOfGroup.at(group);
    while (row !== NO_ROW && this.#lane[row] !== lane) row = this.#nextOfGroup.at(row);
    if (row === NO_ROW) row = this.#allocate(group, lane);
    this.#columns.position[slot] = row;
    lane.queue.lastGroupedPriority = Math.max(lane.queue.lastGroupedPriority, this.#columns.priority[slot]!);
    this.#jobs.add(row, slot);
  }

  /** If that leaves the job's row empty, `free` or `add` must follow. @returns the row */
  remove(slot: number): number {
    const row = this.#columns.position[slot]!;
    this.#jobs.remove(row, slot);
    this.#columns.position[slot] = NONE;
    return row;
  }

  free(row: number): void {
    const { queue } = this.laneOf(row);
    const next = this.#nextOfQueue.at(row);
    const previous = this.#previousOfQueue.at(row);
    if (previous === NO_ROW) queue.firstGroupLane = next;
    else this.#nextOfQueue.set(previous, next);
    if (next !== NO_ROW) this.#previousOfQueue.set(next, previous);
    if (queue.firstGroupLane === NO_ROW) queue.lastGroupedPriority = 0;
    this.#unlinkFromGroup(row);
    this.#lane[row] = undefined;
    this.#nextOfGroup.set(row, this.#firstFree);
    this.#firstFree = row;
  }

  /** Visits the first job of every row of the queue. Where `visit` returns false, later jobs may be skipped. */
  visitDown(queue: QueueLanes, visit: (slot: number) => boolean): void {
    for (let row = queue.firstGroupLane; row !== NO_ROW; row = this.nextOfQueue(row)) this.#jobs.visitDown(row, visit);
  }

  #allocate(group: number, lane: Lane): number {
    const row = this.#firstFree || this.#lane.length;
    this.#firstFree = this.#nextOfGroup.at(row);
    this.#lane[row] = lane;
    this.#group.set(row, group);
    this.#nextOfGroup.set(row, this.#firstOfGroup.at(group));
    this.#firstOfGroup.set(group, row);
    const { queue } = lane;
    this.#nextOfQueue.set(row, queue.firstGroupLane);
    this.#previousOfQueue.set(row, NO_ROW);
    if (queue.firstGroupLane !== NO_ROW) this.#previousOfQueue.set(queue.firstGroupLane, row);
    queue.firstGroupLane = row;
    return row;
  }

  #unlinkFromGroup(row: number): void {
    const group = this.#group.at(row);
    const next = this.#nextOfGroup.at(row);
    let previous = this.#firstOfGroup.at(group);
    if (previous === row) {
      this.#firstOfGroup.set(group, next);
      return;
    }
    while (this.#nextOfGroup.at(previous) !== row) previous = this.#nextOfGroup.at(previous);
    this.#nextOfGroup.set(previous, next);
  }
}
