import { grownCapacity, grownDoubles, grownWords } from '../collections/column-growth.js';
import { IndexedHeap } from '../collections/indexed-heap.js';
import type { Lane, QueueLanes } from '../scheduling/lane.js';
import type { NameFilter } from '../scheduling/name-filter.js';
import { NO_ROW } from './group-lanes.js';

const FIRST_CAPACITY = 16;

/** Indexed by row of GroupLanes. The keys are copies, so the heaps stay valid whatever happens to the jobs. */
class TurnColumns {
  priority: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** 0 while the row is in no heap. */
  turn: Float64Array = new Float64Array(FIRST_CAPACITY);
  positionInLane: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  positionInQueue: Uint32Array = new Uint32Array(FIRST_CAPACITY);

  ensure(row: number): void {
    if (row < this.turn.length) return;
    const capacity = grownCapacity(row);
    this.priority = grownWords(this.priority, capacity);
    this.turn = grownDoubles(this.turn, capacity);
    this.positionInLane = grownWords(this.positionInLane, capacity);
    this.positionInQueue = grownWords(this.positionInQueue, capacity);
  }

  isBefore(first: number, second: number): boolean {
    const { priority, turn } = this;
    return priority[first] === priority[second] ? turn[first]! < turn[second]! : priority[first]! < priority[second]!;
  }
}

class TurnHeap extends IndexedHeap {
  readonly #columns: TurnColumns;
  readonly #isOfQueue: boolean;

  constructor(columns: TurnColumns, of: 'lane' | 'queue') {
    super();
    this.#columns = columns;
    this.#isOfQueue = of === 'queue';
  }

  protected override before(first: number, second: number): boolean {
    return this.#columns.isBefore(first, second);
  }

  protected override place(row: number, position: number): void {
    (this.#isOfQueue ? this.#columns.positionInQueue : this.#columns.positionInLane)[row] = position;
  }
}

/**
 * Orders the rows of GroupLanes that offer a job, by that job's priority and then by the group's turn. Each lane has a
 * heap of its rows, and each queue a heap of the first row of each lane.
 */
export class TurnOrder {
  readonly #columns = new TurnColumns();
  readonly #laneOf: (row: number) => Lane;

  constructor(laneOf: (row: number) => Lane) {
    this.#laneOf = laneOf;
  }

  /** The first row with one of these names, or NO_ROW. */
  first(queue: QueueLanes, names: NameFilter | undefined): number {
    const lanes = queue.groupTurns;
    if (lanes === undefined || lanes.size === 0) return NO_ROW;
    if (names === undefined || names.has(this.#laneOf(lanes.top).name)) return lanes.top;
    // Walks the shorter of two lists: the names, or the lanes.
    let first = NO_ROW;
    if (names instanceof Set && names.size < lanes.size) {
      for (const name of names) {
        const rows = queue.lane(name)?.groupTurns;
        if (rows !== undefined && rows.size > 0) first = this.#earlier(first, rows.top);
      }
      return first;
    }
    for (let position = 1; position < lanes.size; position++) {
      const row = lanes.at(position);
      if (names.has(this.#laneOf(row).name)) first = this.#earlier(first, row);
    }
    return first;
  }

  /** Adds or repositions a row. */
  set(row: number, priority: number, turn: number): void {
    const columns = this.#columns;
    columns.ensure(row);
    if (columns.turn[row] === turn && columns.priority[row] === priority) return;
    const lane = this.#laneOf(row);
    const rows = this.#detach(lane);
    const isIn = columns.turn[row] !== 0;
    columns.priority[row] = priority;
    columns.turn[row] = turn;
    if (isIn) rows.reorder(columns.positionInLane[row]!);
    else rows.push(row);
    lane.queue.groupTurns!.push(rows.top);
  }

  delete(row: number): void {
    const columns = this.#columns;
    if (row >= columns.turn.length || columns.turn[row] === 0) return;
    const lane = this.#laneOf(row);
    const rows = this.#detach(lane);
    rows.removeAt(columns.positionInLane[row]!);
    columns.turn[row] = 0;
    if (rows.size > 0) lane.queue.groupTurns!.push(rows.top);
  }

  /** Takes the lane out of its queue's heap, so that its first row can change. @returns the lane's heap */
  #detach(lane: Lane): IndexedHeap {
    lane.groupTurns ??= new TurnHeap(this.#columns, 'lane');
    lane.queue.groupTurns ??= new TurnHeap(this.#columns, 'queue');
    if (lane.groupTurns.size > 0) lane.queue.groupTurns.removeAt(this.#columns.positionInQueue[lane.groupTurns.top]!);
    return lane.groupTurns;
  }

  #earlier(first: number, row: number): number {
    return first === NO_ROW || this.#columns.isBefore(row, first) ? row : first;
  }
}
