import { SlotFifo } from '../collections/slot-fifo.js';
import type { JobColumns } from '../jobs/job-columns.js';
import { ReadyHeap, ranksBefore } from './job-heaps.js';

/** Flag in a job's `position`: the job is in the FIFO, and the other bits are its position there. */
const IN_FIFO = 2 ** 30;

/**
 * The ready jobs of one lane, in claim order. Most jobs arrive in that order and go into a FIFO with O(1) insertion and
 * removal. A job that ranks before the FIFO's tail goes into a heap. So does any job that arrives when the FIFO is out
 * of positions, which happens if its head waits very long while many later jobs are cancelled.
 */
export class ReadyJobs {
  readonly #columns: JobColumns;
  readonly #line: SlotFifo;
  readonly #heap: ReadyHeap;
  #lastPriority = 0;
  #top = 0;

  constructor(columns: JobColumns, line = new SlotFifo()) {
    this.#columns = columns;
    this.#line = line;
    this.#heap = new ReadyHeap(columns);
  }

  get size(): number {
    return this.#line.size + this.#heap.size;
  }

  /** The first job. Requires `size > 0`. */
  get top(): number {
    return this.#top;
  }

  /** An upper bound on the priority numbers in this lane. */
  get lastPriority(): number {
    return this.#lastPriority;
  }

  push(slot: number): void {
    const priority = this.#columns.priority[slot]!;
    if (this.size === 0 || priority > this.#lastPriority) this.#lastPriority = priority;
    this.#place(slot);
    const isBehindOthers = this.#line.size > 1 && this.#line.last === slot;
    if (!isBehindOthers) this.#findTop();
  }

  /**
   * Appends `slots[from..end)`, which must have the priority of `leader` and follow it in rank order.
   * @returns false, having pushed nothing, unless `leader` is the FIFO's tail and its block has enough space
   */
  pushBehind(leader: number, slots: Uint32Array, from: number, end: number): boolean {
    const line = this.#line;
    if (line.size === 0 || line.last !== leader || line.freeInBlock < end - from) return false;
    const { position } = this.#columns;
    const first = IN_FIFO + line.pushAll(slots, from, end);
    for (let index = from; index < end; index++) position[slots[index]!] = first + (index - from);
    return true;
  }

  remove(slot: number): void {
    this.#takeOut(slot);
    this.#findTop();
  }

  /** Repositions a job after its rank changed. */
  reorder(slot: number): void {
    this.#lastPriority = Math.max(this.#lastPriority, this.#columns.priority[slot]!);
    const position = this.#columns.position[slot]!;
    if (position < IN_FIFO) {
      this.#heap.reorder(position);
    } else {
      this.#takeOut(slot);
      this.#place(slot);
    }
    this.#findTop();
  }

  /** Visits jobs starting with the first. When `visit` returns false, jobs that rank after that job may be skipped. */
  visitDown(visit: (slot: number) => boolean): void {
    this.#line.visit(visit);
    this.#heap.visitDown(visit);
  }

  #place(slot: number): void {
    const line = this.#line;
    if (line.isFull || (line.size > 0 && !ranksBefore(this.#columns, line.last, slot))) this.#heap.push(slot);
    else this.#columns.position[slot] = IN_FIFO + line.push(slot);
  }

  #takeOut(slot: number): void {
    const position = this.#columns.position[slot]!;
    if (position < IN_FIFO) this.#heap.removeAt(position);
    else this.#line.removeAt(position - IN_FIFO);
  }

  #findTop(): void {
    const line = this.#line;
    const heap = this.#heap;
    if (line.size === 0) this.#top = heap.size === 0 ? 0 : heap.top;
    else if (heap.size === 0 || ranksBefore(this.#columns, line.first, heap.top)) this.#top = line.first;
    else this.#top = heap.top;
  }
}
