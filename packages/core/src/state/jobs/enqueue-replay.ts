import { BytePattern } from '../collections/byte-pattern.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { findKeptOptions, type KeptOptions, writtenKeyAt } from '../records/enqueue-options.js';
import { behindNames, OPTIONS_BYTES_AT, PRIORITY_AT, SHAPE_AT } from '../records/enqueue-record.js';
import type { RecordPlace } from '../records/forgotten-record.js';
import { type RecordBody, readU64 } from '../records/record-body.js';
import type { NewRows } from './job-columns.js';
import { STATE } from './job-state.js';
import type { JobTable } from './job-table.js';

/** Few enough to stay in the processor's nearest caches. */
const RUN_JOBS = 1024;
const WORD = 2 ** 32;
/** The high half of a number below 2^53 has no more. */
const HIGH_BITS = 21;

/**
 * ENQUEUE records of one frame that follow each other, applied together: as `enqueue` and `publish` of the table would apply each, but one
 * structure after the other, and with one count for jobs that are alike. Most of a long log is such runs.
 *
 * A run refuses nothing. It ends before whatever is not ordinary, and leaves that to the table: a new shape, a clone, anything wrong.
 * Only for a replay, which leaves waiting jobs unordered.
 */
export class EnqueueReplay implements NewRows {
  /** For the caller to fill: where the bodies of the records begin, and where that of one more would. */
  readonly offsets = new Int32Array(RUN_JOBS + 1);
  count = 0;
  readonly slot = new Uint32Array(RUN_JOBS);
  readonly id = new Float64Array(RUN_JOBS);
  readonly state = new Uint8Array(RUN_JOBS);
  readonly shape = new Uint32Array(RUN_JOBS);
  readonly priority = new Uint32Array(RUN_JOBS);
  readonly enqueuedAtMs = new Float64Array(RUN_JOBS);
  readonly runAtMs = new Float64Array(RUN_JOBS);
  readonly rankAtMs = new Float64Array(RUN_JOBS);
  readonly location = new Float64Array(RUN_JOBS);
  readonly recordBytes = new Uint32Array(RUN_JOBS);
  readonly payloadBytes = new Uint32Array(RUN_JOBS);
  readonly #table: JobTable;
  readonly #model = new BytePattern();
  readonly #found: KeptOptions = { dedupeAt: 0, expiryAt: 0 };
  /** Of each job with a key or an expiry three numbers: its index, and where those are. */
  readonly #kept = new Int32Array(3 * RUN_JOBS);
  #keptEnd = 0;
  /** By shape: jobs that are not counted yet. */
  readonly #uncounted = new SparseColumn('words');
  readonly #uncountedShapes = new Uint32Array(RUN_JOBS);

  constructor(table: JobTable) {
    this.#table = table;
  }

  /**
   * Applies the records whose offsets stand from `from` to `end`, as far as they are ordinary.
   * @param record any of the frame
   * @returns how many
   */
  apply(record: RecordBody & RecordPlace, from: number, end: number): number {
    const { offsets } = this;
    const table = this.#table;
    this.#keptEnd = 0;
    const count = this.#readNumbers(record, from, this.#readShapes(record, from, end - from));
    if (count === 0) return 0;
    this.count = count;
    for (let index = 0; index < count; ) index = this.#arriveTogether(index);
    table.columns.addRows(this);
    table.ids.insertRows(this);
    this.#keepOptions(record);
    table.homes.add(this.location[0]!, offsets[from + count]! - offsets[from]!);
    table.nextId = this.id[count - 1]! + 1;
    table.shownBelowId = Math.max(table.shownBelowId, table.nextId);
    return count;
  }

  /** Shapes and sizes. @returns how many records are whole, and have known shapes and options */
  #readShapes(record: RecordBody & RecordPlace, from: number, most: number): number {
    const { buffer, view } = record;
    const { offsets, shape, recordBytes, payloadBytes } = this;
    const { shapes } = this.#table;
    const headerBytes = record.recordBytes - record.bodyBytes;
    for (let index = 0; index < most; index++) {
      const offset = offsets[from + index]!;
      const end = offsets[from + index + 1]! - headerBytes;
      const optionsAt = behindNames(buffer, offset, end);
      if (optionsAt > end) return index;
      const payloadAt = optionsAt + view.getUint16(offset + OPTIONS_BYTES_AT, true);
      if (payloadAt > end || (payloadAt > optionsAt && !this.#readOptions(view, optionsAt, payloadAt, index)))
        return index;
      const shapeAt = offset + SHAPE_AT;
      const known = shapes.known(view, shapeAt, optionsAt - shapeAt);
      if (known === undefined) return index;
      shape[index] = known.index;
      recordBytes[index] = headerBytes + end - offset;
      payloadBytes[index] = end - payloadAt;
      const isRepeated = index > 0 && shape[index - 1] === known.index && payloadAt === optionsAt;
      if (isRepeated) index = this.#readAlike(view, from, index, most, optionsAt - offset);
    }
    return most;
  }

  #readOptions(view: DataView, from: number, to: number, index: number): boolean {
    const found = this.#found;
    if (!findKeptOptions(view, from, to, found)) return false;
    if (found.dedupeAt === 0 && found.expiryAt === 0) return true;
    this.#kept[this.#keptEnd++] = index;
    this.#kept[this.#keptEnd++] = found.dedupeAt;
    this.#kept[this.#keptEnd++] = found.expiryAt;
    return true;
  }

  /** Keys and expiries, of jobs that have their rows. More may have been read than the run is long. */
  #keepOptions(record: RecordBody): void {
    const { keys, expiries, shapes } = this.#table;
    const kept = this.#kept;
    for (let at = 0; at < this.#keptEnd && kept[at]! < this.count; ) {
      const index = kept[at++]!;
      const keyAt = kept[at++]!;
      const expiryAt = kept[at++]!;
      const slot = this.slot[index]!;
      if (keyAt > 0) {
        const { queue } = shapes.at(this.shape[index]!);
        keys.takeWritten(slot, this.enqueuedAtMs[index]!, queue, writtenKeyAt(record, keyAt));
      }
      const expiresAtMs = expiryAt > 0 ? readU64(record.view, expiryAt) : 0;
      if (expiresAtMs === 0) continue;
      expiries.note(slot, expiresAtMs);
      expiries.enter(slot);
    }
  }

  /** Shapes and sizes of the records behind a leader without options, as long as they repeat its bytes from priority to names. @returns the last */
  #readAlike(view: DataView, from: number, leader: number, most: number, namesEnd: number): number {
    const { offsets, shape, recordBytes, payloadBytes } = this;
    const model = this.#model;
    if (!model.take(view, offsets[from + leader]! + SHAPE_AT, namesEnd - SHAPE_AT)) return leader;
    const besidePayload = recordBytes[leader]! - payloadBytes[leader]!;
    let index = leader + 1;
    for (let offset = offsets[from + index]!; index < most; index++) {
      const bytes = offsets[from + index + 1]! - offset;
      if (bytes < besidePayload || !model.isAt(view, offset + SHAPE_AT)) break;
      recordBytes[index] = bytes;
      payloadBytes[index] = bytes - besidePayload;
      offset += bytes;
    }
    shape.fill(shape[leader]!, leader + 1, index);
    return index - 1;
  }

  /** @returns how many records have exact numbers and rising ids */
  #readNumbers(record: RecordBody & RecordPlace, from: number, most: number): number {
    const { view } = record;
    const { offsets, id, enqueuedAtMs, runAtMs, priority, location } = this;
    const origin = record.location - record.offset;
    let lastId = this.#table.nextId - 1;
    for (let index = 0; index < most; index++) {
      const offset = offsets[from + index]!;
      const idHigh = view.getInt32(offset + 4, true);
      const enqueuedHigh = view.getInt32(offset + 12, true);
      const runHigh = view.getInt32(offset + 20, true);
      const ownId = idHigh * WORD + view.getUint32(offset, true);
      if ((idHigh | enqueuedHigh | runHigh) >>> HIGH_BITS !== 0 || ownId <= lastId) return index;
      lastId = ownId;
      id[index] = ownId;
      enqueuedAtMs[index] = enqueuedHigh * WORD + view.getUint32(offset + 8, true);
      runAtMs[index] = runHigh * WORD + view.getUint32(offset + 16, true);
      priority[index] = view.getUint32(offset + PRIORITY_AT, true);
      location[index] = origin + offset;
    }
    return most;
  }

  /** State, rank and counts of the job at `from`, and of those behind it that came at its time and in its state. @returns where they end */
  #arriveTogether(from: number): number {
    const { count, enqueuedAtMs, runAtMs, rankAtMs, state } = this;
    const atMs = enqueuedAtMs[from]!;
    const isScheduled = runAtMs[from]! > atMs;
    const arrivesAs = isScheduled ? STATE.scheduled : STATE.ready;
    const readyRankMs = isScheduled ? 0 : this.#table.ranks.next(atMs);
    let end = from;
    while (end < count && enqueuedAtMs[end] === atMs && runAtMs[end]! > atMs === isScheduled) end++;
    state.fill(arrivesAs, from, end);
    if (isScheduled) rankAtMs.set(runAtMs.subarray(from, end), from);
    else rankAtMs.fill(readyRankMs, from, end);
    this.#countByShape(this.#tally(from, end), arrivesAs, atMs);
    return end;
  }

  /** @returns how many shapes these jobs have */
  #tally(from: number, end: number): number {
    const { shape } = this;
    let shapes = 0;
    for (let index = from; index < end; ) {
      const first = index;
      const shapeIndex = shape[index++]!;
      while (index < end && shape[index] === shapeIndex) index++;
      const before = this.#uncounted.at(shapeIndex);
      if (before === 0) this.#uncountedShapes[shapes++] = shapeIndex;
      this.#uncounted.set(shapeIndex, before + index - first);
    }
    return shapes;
  }

  #countByShape(tallied: number, state: number, atMs: number): void {
    const { shapes } = this.#table;
    for (let index = 0; index < tallied; index++) {
      const shape = shapes.at(this.#uncountedShapes[index]!);
      const jobs = this.#uncounted.at(shape.index);
      this.#uncounted.set(shape.index, 0);
      shapes.addJobs(shape, jobs);
      shape.lane.count(state, jobs);
      shape.lane.queue.throughput.countEnqueued(atMs, jobs);
    }
  }
}
