import { PairingHeaps } from '../collections/pairing-heaps.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { ranksBefore } from '../scheduling/job-heaps.js';
import type { Lane, QueueLanes } from '../scheduling/lane.js';

export const NO_ROW = 0;

/**
 * The ready jobs that have a group. A row holds those of one group with one name, in claim order, and exists only while
 * it has any. The `position` of such a job is its row.
 *
 * Starting a job updates every row of its group, which would be slow if each job had a name of its own. So the jobs
 * whose names no claim lists can share one *mixed* row per group, which belongs to the queue's `mixedLane`.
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
  /** Indexed by slot. They link the jobs of a lane that are in mixed rows, starting at `Lane.firstMixedJob`. */
  readonly #nextMixed = new SparseColumn('words');
  readonly #previousMixed = new SparseColumn('words');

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

  /** @param isMixed whether the job goes into its group's mixed row */
  add(slot: number, group: number, lane: Lane, isMixed: boolean): void {
    const laneOfRow = isMixed ? lane.queue.mixedLane : lane;
    let row = this.#firstOfGroup.at(group);
    while (row !== NO_ROW && this.#lane[row] !== laneOfRow) row = this.#nextOfGroup.at(row);
    if (row === NO_ROW) row = this.#allocate(group, laneOfRow);
    if (isMixed) this.#linkMixed(slot, lane);
    this.#place(slot, row);
  }

  /** If that leaves the job's row empty, `free` must follow. @returns the row */
  remove(slot: number, lane: Lane): number {
    const row = this.#columns.position[slot]!;
    if (this.#lane[row] !== lane) this.#unlinkMixed(slot, lane);
    this.#jobs.remove(row, slot);
    this.#columns.position[slot] = NONE;
    return row;
  }

  /** Repositions a job after its rank changed. */
  reorder(slot: number): void {
    const row = this.#columns.position[slot]!;
    this.#jobs.remove(row, slot);
    this.#place(slot, row);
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

  #place(slot: number, row: number): void {
    const { queue } = this.laneOf(row);
    this.#columns.position[slot] = row;
    queue.lastGroupedPriority = Math.max(queue.lastGroupedPriority, this.#columns.priority[slot]!);
    this.#jobs.add(row, slot);
  }

  #linkMixed(slot: number, lane: Lane): void {
    const next = lane.firstMixedJob;
    this.#nextMixed.set(slot, next);
    if (next !== NONE) this.#previousMixed.set(next, slot);
    lane.firstMixedJob = slot;
  }

  #unlinkMixed(slot: number, lane: Lane): void {
    const next = this.#nextMixed.at(slot);
    if (lane.firstMixedJob === slot) {
      lane.firstMixedJob = next;
      return;
    }
    const previous = this.#previousMixed.at(slot);
    this.#nextMixed.set(previous, next);
    if (next !== NONE) this.#previousMixed.set(next, previous);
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
