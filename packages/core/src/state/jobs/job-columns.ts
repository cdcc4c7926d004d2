import { invariant } from '../../invariant.js';
import { grownBytes, grownCapacity, grownDoubles, grownWords } from '../collections/column-growth.js';
import { SizeColumn } from '../collections/size-column.js';
import { SparseColumn } from '../collections/sparse-column.js';
import type { EnqueueFields } from '../records/enqueue-record.js';
import type { MoveFields } from '../records/move-record.js';
import { STATE } from './job-state.js';

/** No slot, no position. The largest number that V8 passes around without making an object of it. */
export const NONE = 0x7fff_ffff;

const SLOTS_MAX = 2 ** 29;
const FIRST_CAPACITY = 1024;
/** From so many rows on, a copy of each column takes less time than their fields one by one. */
const COPIED_ROWS_MIN = 32;
/** Some milliseconds of a replay, and two megabytes. */
const AHEAD_ROWS = 32_768;

/** The first `count` of each array: jobs as they were enqueued, by rising id, without their expiries. */
export interface NewRows {
  readonly count: number;
  /** Written by `addRows`. */
  readonly slot: Uint32Array;
  readonly id: Float64Array;
  readonly state: Uint8Array;
  readonly shape: Uint32Array;
  readonly priority: Uint32Array;
  readonly enqueuedAtMs: Float64Array;
  readonly runAtMs: Float64Array;
  readonly rankAtMs: Float64Array;
  readonly location: Float64Array;
  readonly recordBytes: Uint32Array;
  readonly payloadBytes: Uint32Array;
}

/**
 * One row a job, one typed array a field: 77 bytes a job, nothing for the garbage collector to walk. A row's number is its slot;
 * slots are reused, ids never. Arrays may be replaced when they grow, so nobody keeps one across a call.
 *
 * A job that nobody has started may have an expiry. It has no attempts then, and has changed last when it was enqueued or became
 * ready, so two columns hold other things as long as the expiry stands.
 */
export class JobColumns {
  id: Float64Array = new Float64Array(FIRST_CAPACITY);
  state: Uint8Array = new Uint8Array(FIRST_CAPACITY).fill(STATE.free);
  /** Index in ShapeTable: queue, name and policy. */
  shape: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  priority: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** With an expiry: where the job stands in the heap of expiries. */
  #attempts: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  enqueuedAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  runAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** The second part of a ready job's rank: never changed by a retry or a release. */
  rankAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** 0 until the first change. With an expiry: that time, below zero. `updatedAtMsOf` answers for all jobs, the column for those that were started or are over. */
  updatedAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** Where the ENQUEUE record is, and how long. */
  enqueueLocation: Float64Array = new Float64Array(FIRST_CAPACITY);
  readonly enqueueBytes = new SizeColumn(FIRST_CAPACITY);
  readonly payloadBytes = new SizeColumn(FIRST_CAPACITY);
  /** Location of the last history record; 0 before the first. */
  history: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** Of a job whose last record is a MOVE: see `lastActionAtMs`. Of others it means nothing. */
  readonly actedAtMs = new SparseColumn('doubles');
  /**
   * Where the job stands in the structure of its state: see ReadyJobs (ready), place in the wheel (scheduled), lease
   * slot (leased), place in the queue's ring (completed), next free slot (free).
   */
  position: Uint32Array = new Uint32Array(FIRST_CAPACITY);

  /** 1 where the record of a job may name another queue than its shape does. Empty until the first transfer. */
  #transferred: Uint8Array = new Uint8Array(0);
  #capacity = FIRST_CAPACITY;
  #used = 0;
  #firstFree = NONE;
  #live = 0;
  #aheadEnd = 0;

  /** Rows in use. */
  get live(): number {
    return this.#live;
  }

  /** Every slot in use is below this. */
  get slotsEnd(): number {
    return this.#used;
  }

  /** Rows that fit without growth. */
  get capacity(): number {
    return this.#capacity;
  }

  /** What the columns hold when all their rows are in use. */
  get reservedBytes(): number {
    const columns = [
      ...[this.id, this.state, this.shape, this.priority, this.#attempts, this.enqueuedAtMs, this.runAtMs],
      ...[this.rankAtMs, this.updatedAtMs, this.enqueueLocation, this.history, this.position],
      ...[this.enqueueBytes, this.payloadBytes],
    ];
    return columns.reduce((sum, { byteLength }) => sum + byteLength, 0);
  }

  /** What `addRows` will write of the next rows that were never used. Each is named once, and only some at a time. */
  rowsAhead(): ArrayBufferView[] | undefined {
    const from = Math.max(this.#aheadEnd, this.#used);
    if (from >= Math.min(this.#used + AHEAD_ROWS, this.#capacity)) return undefined;
    const end = Math.min(from + AHEAD_ROWS, this.#capacity);
    this.#aheadEnd = end;
    const columns = [
      ...[this.id, this.shape, this.priority, this.enqueuedAtMs, this.runAtMs, this.rankAtMs],
      ...[this.enqueueLocation, this.position, this.enqueueBytes, this.payloadBytes],
    ];
    return columns.map((column) => column.subarray(from, end));
  }

  attemptsOf(slot: number): number {
    return this.updatedAtMs[slot]! < 0 ? 0 : this.#attempts[slot]!;
  }

  /** Of a job without an expiry. */
  setAttempts(slot: number, attempts: number): void {
    this.#attempts[slot] = attempts;
  }

  updatedAtMsOf(slot: number): number {
    const atMs = this.updatedAtMs[slot]!;
    if (atMs > 0) return atMs;
    return atMs < 0 && this.state[slot] === STATE.ready ? this.runAtMs[slot]! : this.enqueuedAtMs[slot]!;
  }

  /** Of a job with an expiry it follows from its state. */
  setUpdatedAtMs(slot: number, atMs: number): void {
    if (this.updatedAtMs[slot]! >= 0) this.updatedAtMs[slot] = atMs;
  }

  /** When a job that was not started is cancelled, wall-clock; 0: never. */
  expiresAtMs(slot: number): number {
    return Math.max(0, -this.updatedAtMs[slot]!);
  }

  setExpiry(slot: number, expiresAtMs: number): void {
    this.updatedAtMs[slot] = -expiresAtMs;
  }

  /** Does nothing for a job without an expiry. */
  clearExpiry(slot: number): void {
    if (this.updatedAtMs[slot]! >= 0) return;
    this.updatedAtMs[slot] = this.updatedAtMsOf(slot);
    this.#attempts[slot] = 0;
  }

  /** Of a job with an expiry. */
  expiryPosition(slot: number): number {
    return this.#attempts[slot]!;
  }

  placeExpiry(slot: number, position: number): void {
    this.#attempts[slot] = position;
  }

  wasTransferred(slot: number): boolean {
    return this.#transferred[slot] === 1;
  }

  markTransferred(slot: number): void {
    if (slot >= this.#transferred.length) this.#transferred = grownBytes(this.#transferred, this.#capacity);
    this.#transferred[slot] = 1;
  }

  allocate(): number {
    this.#live++;
    if (this.#firstFree !== NONE) {
      const slot = this.#firstFree;
      this.#firstFree = this.position[slot]!;
      return slot;
    }
    if (this.#used === this.#capacity) this.#grow();
    return this.#used++;
  }

  /** A new row, of a job that nobody may see yet. Its rank is missing. */
  fill(slot: number, fields: EnqueueFields, shape: number, location: number, recordBytes: number): void {
    this.id[slot] = fields.id;
    this.state[slot] = STATE.hidden;
    this.shape[slot] = shape;
    this.priority[slot] = fields.priority;
    this.#attempts[slot] = 0;
    this.enqueuedAtMs[slot] = fields.enqueuedAtMs;
    this.runAtMs[slot] = fields.runAtMs;
    this.updatedAtMs[slot] = 0;
    this.enqueueLocation[slot] = location;
    this.enqueueBytes.set(slot, recordBytes);
    this.payloadBytes.set(slot, fields.payloadBytes);
    this.history[slot] = 0;
  }

  /** Allocates and fills rows of jobs that stand in no order yet. */
  addRows(rows: NewRows): void {
    for (let index = 0; index < rows.count; index++) {
      if (this.#firstFree === NONE && rows.count - index >= COPIED_ROWS_MIN) {
        this.#appendRows(rows, index);
        break;
      }
      this.#addRow(rows, index);
    }
    this.enqueueBytes.setNew(rows.slot, rows.recordBytes, rows.count);
    this.payloadBytes.setNew(rows.slot, rows.payloadBytes, rows.count);
  }

  #addRow(rows: NewRows, index: number): void {
    const slot = this.allocate();
    rows.slot[index] = slot;
    this.id[slot] = rows.id[index]!;
    this.state[slot] = rows.state[index]!;
    this.shape[slot] = rows.shape[index]!;
    this.priority[slot] = rows.priority[index]!;
    this.enqueuedAtMs[slot] = rows.enqueuedAtMs[index]!;
    this.runAtMs[slot] = rows.runAtMs[index]!;
    this.rankAtMs[slot] = rows.rankAtMs[index]!;
    this.updatedAtMs[slot] = 0;
    this.enqueueLocation[slot] = rows.location[index]!;
    this.position[slot] = NONE;
    this.#attempts[slot] = 0;
    this.history[slot] = 0;
  }

  /** Into rows that were never used: their attempts, last change and history are zero, and take no memory until they are written. */
  #appendRows(rows: NewRows, from: number): void {
    const { count, slot } = rows;
    const first = this.#used;
    this.#used += count - from;
    this.#live += count - from;
    while (this.#used > this.#capacity) this.#grow();
    for (let index = from; index < count; index++) slot[index] = first + index - from;
    this.id.set(rows.id.subarray(from, count), first);
    this.state.set(rows.state.subarray(from, count), first);
    this.shape.set(rows.shape.subarray(from, count), first);
    this.priority.set(rows.priority.subarray(from, count), first);
    this.enqueuedAtMs.set(rows.enqueuedAtMs.subarray(from, count), first);
    this.runAtMs.set(rows.runAtMs.subarray(from, count), first);
    this.rankAtMs.set(rows.rankAtMs.subarray(from, count), first);
    this.enqueueLocation.set(rows.location.subarray(from, count), first);
    this.position.fill(NONE, first, this.#used);
  }

  /** What had changed since the job was enqueued, as its MOVE says. */
  restore(slot: number, moved: MoveFields, location: number, actedAtMs: number): void {
    this.state[slot] = moved.state;
    this.priority[slot] = moved.priority;
    if (moved.attempts > 0) this.clearExpiry(slot);
    if (moved.attempts > 0) this.#attempts[slot] = moved.attempts;
    this.runAtMs[slot] = moved.runAtMs;
    this.rankAtMs[slot] = moved.rankAtMs;
    this.setUpdatedAtMs(slot, moved.updatedAtMs);
    this.history[slot] = location;
    this.actedAtMs.set(slot, actedAtMs);
  }

  /** From now on the job and its history are in this MOVE. */
  relocate(slot: number, location: number, recordBytes: number, actedAtMs: number): void {
    this.enqueueLocation[slot] = location;
    this.enqueueBytes.set(slot, recordBytes);
    this.history[slot] = location;
    this.actedAtMs.set(slot, actedAtMs);
  }

  free(slot: number): void {
    invariant(this.state[slot] !== STATE.free, 'a slot is freed once');
    this.#live--;
    if (slot < this.#transferred.length) this.#transferred[slot] = 0;
    this.state[slot] = STATE.free;
    this.enqueueBytes.set(slot, 0);
    this.payloadBytes.set(slot, 0);
    this.position[slot] = this.#firstFree;
    this.#firstFree = slot;
  }

  #grow(): void {
    const before = this.#capacity;
    const capacity = grownCapacity(before);
    invariant(capacity <= SLOTS_MAX, 'slots leave room for the marks in a position');
    this.#capacity = capacity;
    this.state = grownBytes(this.state, capacity).fill(STATE.free, before);
    this.id = grownDoubles(this.id, capacity);
    this.shape = grownWords(this.shape, capacity);
    this.priority = grownWords(this.priority, capacity);
    this.#attempts = grownWords(this.#attempts, capacity);
    this.enqueuedAtMs = grownDoubles(this.enqueuedAtMs, capacity);
    this.runAtMs = grownDoubles(this.runAtMs, capacity);
    this.rankAtMs = grownDoubles(this.rankAtMs, capacity);
    this.updatedAtMs = grownDoubles(this.updatedAtMs, capacity);
    this.enqueueLocation = grownDoubles(this.enqueueLocation, capacity);
    this.enqueueBytes.grow(capacity);
    this.payloadBytes.grow(capacity);
    this.history = grownDoubles(this.history, capacity);
    this.position = grownWords(this.position, capacity);
  }
}
