import { SlotFifo } from '../collections/slot-fifo.js';
import type { JobColumns } from '../jobs/job-columns.js';
import { ReadyHeap, ranksBefore } from './job-heaps.js';

/** Flag in a job's `position`: the job is in the FIFO, and the other bits are its position there. */
const IN_FIFO = 2 ** 30;

/**
 * The ready jobs of one lane, in claim order. Most jobs arrive in that order and go into a FIFO with O(1) insertion and
 * removal. A job that ranks before the FIFO's tail goes into a heap. So does any job that arrives when the FIFO is out
 * of positions, which happens if its head waits very long while many later jobs are cancelled.
 *
 * Both are created only when a second job arrives, because an application may give every job a name of its own.
 */
export class ReadyJobs {
  readonly #columns: JobColumns;
  #line: SlotFifo | undefined;
  #heap: ReadyHeap | undefined;
  #size = 0;
  #lastPriority = 0;
  #top = 0;

  /** @param line for tests */
  constructor(columns: JobColumns, line?: SlotFifo) {
    this.#columns = columns;
    this.#line = line;
  }

  get size(): number {
    return this.#size;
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
    if (this.#size++ === 0 || priority > this.#lastPriority) this.#lastPriority = priority;
    if (this.#line === undefined && this.#size === 1) {
      // Any position but NONE marks the job as placed.
      this.#columns.position[slot] = 0;
      this.#top = slot;
      return;
    }
    const line = this.#line ?? this.#createLine();
    this.#place(line, slot);
    const isBehindOthers = line.size > 1 && line.last === slot;
    if (!isBehindOthers) this.#findTop(line);
  }

  /**
   * Appends `slots[from..end)`, which must have the priority of `leader` and follow it in rank order.
   * @returns false, having pushed nothing, unless `leader` is the FIFO's tail and its block has enough space
   */
  pushBehind(leader: number, slots: Uint32Array, from: number, end: number): boolean {
    const line = this.#line;
    if (line === undefined || line.size === 0 || line.last !== leader || line.freeInBlock < end - from) return false;
    const { position } = this.#columns;
    const first = IN_FIFO + line.pushAll(slots, from, end);
    for (let index = from; index < end; index++) position[slots[index]!] = first + (index - from);
    this.#size += end - from;
    return true;
  }

  remove(slot: number): void {
    this.#size--;
    const line = this.#line;
    if (line === undefined) return;
    this.#takeOut(line, slot);
    this.#findTop(line);
  }

  /** Repositions a job after its rank changed. */
  reorder(slot: number): void {
    this.#lastPriority = Math.max(this.#lastPriority, this.#columns.priority[slot]!);
    const line = this.#line;
    if (line === undefined) return;
    const position = this.#columns.position[slot]!;
    if (position < IN_FIFO) {
      this.#heap!.reorder(position);
    } else {
      this.#takeOut(line, slot);
      this.#place(line, slot);
    }
    this.#findTop(line);
  }

  /** Visits jobs starting with the first. When `visit` returns false, jobs that rank after that job may be skipped. */
  visitDown(visit: (slot: number) => boolean): void {
    if (this.#line === undefined && this.#size === 1) visit(this.#top);
    this.#line?.visit(visit);
    this.#heap?.visitDown(visit);
  }

  /** Moves the only job into a new FIFO. */
  #createLine(): SlotFifo {
    this.#line = new SlotFifo();
    this.#place(this.#line, this.#top);
    return this.#line;
  }

  #place(line: SlotFifo, slot: number): void {
    if (line.isFull || (line.size > 0 && !ranksBefore(this.#columns, line.last, slot))) {
      this.#heap ??= new ReadyHeap(this.#columns);
      this.#heap.push(slot);
    } else this.#columns.position[slot] = IN_FIFO + line.push(slot);
  }

  #takeOut(line: SlotFifo, slot: number): void {
    const position = this.#columns.position[slot]!;
    if (position < IN_FIFO) this.#heap!.removeAt(position);
    else line.removeAt(position - IN_FIFO);
  }

  #findTop(line: SlotFifo): void {
    const heap = this.#heap;
    if (heap === undefined) this.#top = line.size === 0 ? 0 : line.first;
    else if (line.size === 0) this.#top = heap.size === 0 ? 0 : heap.top;
    else if (heap.size === 0 || ranksBefore(this.#columns, line.first, heap.top)) this.#top = line.first;
    else this.#top = heap.top;
  }
}
