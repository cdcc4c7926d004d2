import { DEFAULT_COST } from '@holdfast/contract/internal';
import { invariant } from '../../../runtime/invariant.js';
import { BitColumn } from '../collections/bit-column.js';
import { grownBytes, grownCapacity, grownDoubles, grownWords } from '../collections/column-growth.js';
import { SizeColumn } from '../collections/size-column.js';
import { SparseColumn } from '../collections/sparse-column.js';
import type { EnqueueFields } from '../records/enqueue-record.js';
import type { MoveFields } from '../records/move-record.js';
import { STATE } from './job-state.js';
import { Marks } from './marks.js';
import { Suspensions } from './suspensions.js';

/** Means no slot or no position. It is the largest integer that V8 passes without boxing. */
export const NONE = 0x7fff_ffff;

const SLOTS_MAX = 2 ** 29;
const FIRST_CAPACITY = 1024;
/** From this many rows on, copying whole columns is faster than writing field by field. */
const COPIED_ROWS_MIN = 32;
/** About two megabytes, or a few milliseconds of replay. */
const AHEAD_ROWS = 32_768;

/**
 * A batch of newly enqueued jobs in id order, without their expiries. The first `count` elements of each array are
 * valid.
 */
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
 * Column storage for jobs: one row per job and one typed array per field. A job takes 77 bytes and gives the garbage
 * collector nothing to trace. A row number is called a slot. Slots are reused; ids are not. Growth may replace the
 * arrays, so do not keep a reference to one across a call.
 *
 * Only a job that has never started can have an expiry. Its attempt count is 0 and its update time can be derived, so
 * those two columns store the expiry instead.
 */
export class JobColumns {
  id: Float64Array = new Float64Array(FIRST_CAPACITY);
  state: Uint8Array = new Uint8Array(FIRST_CAPACITY).fill(STATE.free);
  /** Index in ShapeTable: queue, name and policy. */
  shape: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  priority: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** For a job with an expiry, holds its position in the expiry heap instead. */
  #attempts: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  enqueuedAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  runAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** Orders ready jobs of equal priority. A retry or release never changes it. */
  rankAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  /**
   * 0 until the first change. For a job with an expiry, holds the negated expiry time instead. Read it directly only
   * for jobs that have started or finished, and use `updatedAtMsOf` otherwise.
   */
  updatedAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** Location and size of the record that holds the job. */
  enqueueLocation: Float64Array = new Float64Array(FIRST_CAPACITY);
  readonly enqueueBytes = new SizeColumn(FIRST_CAPACITY);
  readonly payloadBytes = new SizeColumn(FIRST_CAPACITY);
  /** Location of the job's last history record, or 0 if it has none. */
  history: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** Valid only if the job's last record is a MOVE. See `lastActionAtMs`. */
  readonly actedAtMs = new SparseColumn('doubles');
  /** The job's position in its group, or 0 if that is its id. See `RedriveFields`. */
  readonly groupPosition = new SparseColumn('doubles');
  /** How many of the job's latest attempts in a row ended in a crash. It is never reset: read it with `crashesOf`. */
  readonly crashes = new SparseColumn('words');
  readonly suspensions = new Suspensions();
  readonly marks = new Marks();
  /** The jobs that have a notice tag. The tag stays on disk. */
  readonly tagged = new BitColumn();
  readonly flowMembers = new BitColumn();
  /**
   * The job's position in the structure for its state: ReadyJobs or GroupLanes (ready), ScheduleWheel (scheduled),
   * LeaseTable (leased) or RetentionRing (finished). In a free row, the next free slot.
   */
  position: Uint32Array = new Uint32Array(FIRST_CAPACITY);

  /** 1 if the job's record may name a different queue than its shape. Empty until the first transfer. */
  #transferred: Uint8Array = new Uint8Array(0);
  /** 0 for the default cost. */
  readonly #cost = new SparseColumn('words');
  /** The update time of a job with an expiry, in the rare case that it does not follow from the job's state. */
  readonly #unusualUpdateAtMs = new SparseColumn('doubles');
  /** The location of the job's last REPRIORITISE, and of the last history record of another kind before it. */
  readonly #reprioritised = new SparseColumn('doubles');
  readonly #beforeReprioritised = new SparseColumn('doubles');
  #capacity = FIRST_CAPACITY;
  #used = 0;
  #firstFree = NONE;
  #live = 0;
  #aheadEnd = 0;

  /** Rows in use. */
  get live(): number {
    return this.#live;
  }

  get slotsEnd(): number {
    return this.#used;
  }

  get capacity(): number {
    return this.#capacity;
  }

  /** The memory that the columns use at full capacity. */
  get reservedBytes(): number {
    const columns = [
      ...[this.id, this.state, this.shape, this.priority, this.#attempts, this.enqueuedAtMs, this.runAtMs],
      ...[this.rankAtMs, this.updatedAtMs, this.enqueueLocation, this.history, this.position],
      ...[this.enqueueBytes, this.payloadBytes],
    ];
    return columns.reduce((sum, { byteLength }) => sum + byteLength, 0);
  }

  /** The memory that `addRows` will write next, so that the caller can prefault it. Returns each range only once. */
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

  /**
   * See `LeasedJob.crashes`. The job must be leased. The stored count can predate a redrive or belong to the slot's
   * previous job, so it is capped at the number of earlier attempts.
   */
  crashesOf(slot: number): number {
    return Math.min(this.crashes.at(slot), this.#attempts[slot]! - 1);
  }

  /** The job must not have an expiry. */
  setAttempts(slot: number, attempts: number): void {
    this.#attempts[slot] = attempts;
  }

  updatedAtMsOf(slot: number): number {
    const atMs = this.updatedAtMs[slot]!;
    if (atMs > 0) return atMs;
    if (atMs === 0) return this.enqueuedAtMs[slot]!;
    return this.#unusualUpdateAtMs.at(slot) || this.#usualUpdateAtMs(slot);
  }

  /** When a job that has never started is due. The start time of a debounced job can precede its last enqueue. */
  dueAtMsOf(slot: number): number {
    return Math.max(this.runAtMs[slot]!, this.enqueuedAtMs[slot]!);
  }

  /** Call after changing the job's state and start time. */
  setUpdatedAtMs(slot: number, atMs: number): void {
    if (this.updatedAtMs[slot]! >= 0) this.updatedAtMs[slot] = atMs;
    else this.#unusualUpdateAtMs.set(slot, atMs === this.#usualUpdateAtMs(slot) ? 0 : atMs);
  }

  #usualUpdateAtMs(slot: number): number {
    return this.state[slot] === STATE.ready ? this.dueAtMsOf(slot) : this.enqueuedAtMs[slot]!;
  }

  /** The wall-clock time at which the job is cancelled unless it has started. 0 means never. */
  expiresAtMs(slot: number): number {
    return Math.max(0, -this.updatedAtMs[slot]!);
  }

  setExpiry(slot: number, expiresAtMs: number): void {
    this.updatedAtMs[slot] = -expiresAtMs;
    this.#unusualUpdateAtMs.set(slot, 0);
  }

  /** Does nothing for a job without an expiry. */
  clearExpiry(slot: number): void {
    if (this.updatedAtMs[slot]! >= 0) return;
    this.updatedAtMs[slot] = this.updatedAtMsOf(slot);
    this.#attempts[slot] = 0;
  }

  /** Valid only for a job with an expiry. */
  expiryPosition(slot: number): number {
    return this.#attempts[slot]!;
  }

  placeExpiry(slot: number, position: number): void {
    this.#attempts[slot] = position;
  }

  /** How many starts the job counts as in rate limits. */
  costOf(slot: number): number {
    return this.#cost.at(slot) || DEFAULT_COST;
  }

  reprioritise(slot: number, priority: number, location: number): void {
    this.priority[slot] = priority;
    this.#beforeReprioritised.set(slot, this.historyBeforeReprioritise(slot));
    this.#reprioritised.set(slot, location);
    this.history[slot] = location;
  }

  /** Like `history`, but skips changes of priority, which do not take a job out of a plan. */
  historyBeforeReprioritise(slot: number): number {
    const history = this.history[slot]!;
    return history === this.#reprioritised.at(slot) ? this.#beforeReprioritised.at(slot) : history;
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

  /** Initializes the row of a new, hidden job. The caller sets its rank. */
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
    this.#cost.set(slot, fields.cost ?? 0);
    this.suspensions.set(slot, fields.suspended === true);
    this.tagged.set(slot, fields.hasNoticeTag === true);
    this.flowMembers.set(slot, fields.isFlowMember === true);
  }

  /** Allocates and fills rows, without adding the jobs to any ordering structure. */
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

  /**
   * Appends to never-used rows. Their attempts, update time and history are already zero, and use no memory until
   * written.
   */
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

  /** Applies the fields of a MOVE that can change after a job is enqueued. */
  restore(slot: number, moved: MoveFields, location: number, actedAtMs: number): void {
    this.state[slot] = moved.state;
    const wasResumed = this.suspensions.has(slot) && !moved.suspended && moved.state === STATE.scheduled;
    if (wasResumed) this.suspensions.resume(slot);
    else this.suspensions.set(slot, moved.suspended);
    this.priority[slot] = moved.priority;
    this.groupPosition.set(slot, moved.groupPosition ?? 0);
    this.marks.set(slot, moved.mark);
    if (moved.attempts > 0) this.clearExpiry(slot);
    if (moved.attempts > 0) this.#attempts[slot] = moved.attempts;
    this.runAtMs[slot] = moved.runAtMs;
    this.rankAtMs[slot] = moved.rankAtMs;
    this.setUpdatedAtMs(slot, moved.updatedAtMs);
    this.history[slot] = location;
    this.actedAtMs.set(slot, actedAtMs);
  }

  /** Points the job and its history at a MOVE record. */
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
    this.#cost.set(slot, 0);
    this.groupPosition.set(slot, 0);
    this.suspensions.set(slot, false);
    this.tagged.set(slot, false);
    this.flowMembers.set(slot, false);
    this.state[slot] = STATE.free;
    this.enqueueBytes.set(slot, 0);
    this.payloadBytes.set(slot, 0);
    this.position[slot] = this.#firstFree;
    this.#firstFree = slot;
  }

  #grow(): void {
    const before = this.#capacity;
    const capacity = grownCapacity(before);
    invariant(capacity <= SLOTS_MAX, 'slot numbers leave the flag bits of a position free');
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
