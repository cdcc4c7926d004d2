import { BytePattern } from '../collections/byte-pattern.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { findKeptOptions, type KeptOptions, writtenKeyAt } from '../records/enqueue-options.js';
import { behindNames, OPTIONS_BYTES_AT, PRIORITY_AT, SHAPE_AT } from '../records/enqueue-record.js';
import type { RecordPlace } from '../records/forgotten-record.js';
import { type RecordBody, readU64 } from '../records/record-body.js';
import type { NewRows } from './job-columns.js';
import { STATE } from './job-state.js';
import type { JobTable } from './job-table.js';

/** Jobs per batch: small enough for the batch to stay in the CPU's fastest caches. */
const BATCH_JOBS = 1024;
const WORD = 2 ** 32;
/** The high word of a number below 2^53 has at most this many bits. */
const HIGH_BITS = 21;

/**
 * Replays consecutive ENQUEUE records of one frame as a batch. Most of a long log consists of such records. The result
 * equals calling JobTable's `enqueue` and `publish` for each, but the batch updates one data structure at a time and
 * counts similar jobs together.
 *
 * A batch never throws. It stops before anything unusual (a new shape, a clone, an invalid record) and leaves that
 * record to the table. Use it only during replay, while waiting jobs are unordered.
 */
export class EnqueueReplay implements NewRows {
  /** Filled by the caller: the body offset of each record, followed by the offset that one more record would have. */
  readonly offsets = new Int32Array(BATCH_JOBS + 1);
  count = 0;
  readonly slot = new Uint32Array(BATCH_JOBS);
  readonly id = new Float64Array(BATCH_JOBS);
  readonly state = new Uint8Array(BATCH_JOBS);
  readonly shape = new Uint32Array(BATCH_JOBS);
  readonly priority = new Uint32Array(BATCH_JOBS);
  readonly enqueuedAtMs = new Float64Array(BATCH_JOBS);
  readonly runAtMs = new Float64Array(BATCH_JOBS);
  readonly rankAtMs = new Float64Array(BATCH_JOBS);
  readonly location = new Float64Array(BATCH_JOBS);
  readonly recordBytes = new Uint32Array(BATCH_JOBS);
  readonly payloadBytes = new Uint32Array(BATCH_JOBS);
  readonly #table: JobTable;
  readonly #model = new BytePattern();
  readonly #found: KeptOptions = { dedupeAt: 0, expiryAt: 0 };
  /** Three numbers per job with a dedupe key or an expiry: its index, and the offsets of the two options. */
  readonly #kept = new Int32Array(3 * BATCH_JOBS);
  #keptEnd = 0;
  /** Indexed by shape: the number of jobs not yet added to the counters. */
  readonly #uncounted = new SparseColumn('words');
  readonly #uncountedShapes = new Uint32Array(BATCH_JOBS);

  constructor(table: JobTable) {
    this.#table = table;
  }

  /**
   * Applies the records at `offsets[from]` up to `offsets[end]`, stopping at the first unusual one.
   * @param record any record of the frame
   * @returns the number of records applied
   */
  apply(record: RecordBody & RecordPlace, from: number, end: number): number {
    const { offsets } = this;
    const table = this.#table;
    this.#keptEnd = 0;
    const count = this.#readNumbers(record, from, this.#readShapes(record, from, end - from));
    if (count === 0) return 0;
    this.count = count;
    for (let index = 0; index < count;) index = this.#arriveTogether(index);
    table.columns.addRows(this);
    table.ids.insertRows(this);
    this.#keepOptions(record);
    table.homes.add(this.location[0]!, offsets[from + count]! - offsets[from]!);
    table.nextId = this.id[count - 1]! + 1;
    table.shownBelowId = Math.max(table.shownBelowId, table.nextId);
    return count;
  }

  /**
   * Reads shapes and sizes. @returns the number of leading records that are complete and have known shapes and options
   */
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

  /** Registers keys and expiries once the rows exist. `#kept` may also list jobs beyond the end of the batch. */
  #keepOptions(record: RecordBody): void {
    const { keys, expiries, shapes } = this.#table;
    const kept = this.#kept;
    for (let at = 0; at < this.#keptEnd && kept[at]! < this.count;) {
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

  /**
   * Fast path for the records after `leader`, which has no options, while their shape bytes and priority equal its own.
   * @returns the index of the last such record
   */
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

  /** @returns the number of leading records with increasing ids and no number beyond 2^53 */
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

  /**
   * Sets state, rank and counters for the jobs from `from` on that share an enqueue time and state.
   * @returns the index after the last one
   */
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

  /** @returns the number of distinct shapes among these jobs */
  #tally(from: number, end: number): number {
    const { shape } = this;
    let shapes = 0;
    for (let index = from; index < end;) {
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
