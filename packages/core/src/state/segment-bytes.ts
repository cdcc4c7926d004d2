import { grownDoubles } from './grown-columns.js';
import type { JobColumns } from './job-columns.js';
import { HISTORY_BYTES_MAX, HISTORY_ENTRIES_MAX } from './move-record.js';
import { SparseColumn } from './sparse-column.js';

const WORD = 2 ** 32;
const FIRST_SEGMENTS = 64;
/** Each error of a history follows its attempt. */
const JOB_ERRORS_MAX = HISTORY_ENTRIES_MAX / 2;

/** Bytes by the segment in which they lie. */
export class SegmentBytes {
  #bytes: Float64Array = new Float64Array(FIRST_SEGMENTS);
  #total = 0;

  get total(): number {
    return this.#total;
  }

  of(segmentNumber: number): number {
    return this.#bytes[segmentNumber] ?? 0;
  }

  add(location: number, bytes: number): void {
    const segmentNumber = Math.floor(location / WORD);
    while (segmentNumber >= this.#bytes.length) this.#bytes = grownDoubles(this.#bytes, this.#bytes.length * 2);
    this.#bytes[segmentNumber]! += bytes;
    this.#total += bytes;
  }

  remove(location: number, bytes: number): void {
    this.#bytes[Math.floor(location / WORD)]! -= bytes;
    this.#total -= bytes;
  }
}

/** What compaction has to write again before a segment can go. */
export class KeptBytes {
  /** Records that hold the kept jobs: ENQUEUE, or the last MOVE or REPLACE. */
  readonly homes = new SegmentBytes();
  /** The last word on what stands beside the jobs: requests, keys of forgotten jobs, pauses, and which ended jobs are forgotten. */
  readonly facts = new SegmentBytes();
  /** By slot. */
  readonly #errors = new SparseColumn('words');
  #errorBytes = 0;

  /** By about how much the homes of all jobs will grow for the errors that they have had since. That is not in `total` until a MOVE takes them along. */
  get errorBytes(): number {
    return this.#errorBytes;
  }

  /** A history that is full does not grow: old errors make way. To count them all would keep compaction waiting for room that it does not need. */
  addError(slot: number, recordBytes: number, columns: JobColumns): void {
    const counted = this.#errors.at(slot);
    const inHome = columns.enqueueBytes.at(slot) - columns.payloadBytes.at(slot);
    const room = Math.min(HISTORY_BYTES_MAX, JOB_ERRORS_MAX * recordBytes) - inHome;
    if (counted < room) this.#setErrors(slot, Math.min(room, counted + recordBytes));
  }

  /** The job goes, or gets another home. */
  leaveHome(slot: number, columns: JobColumns): void {
    this.homes.remove(columns.enqueueLocation[slot]!, columns.enqueueBytes.at(slot));
    if (this.#errorBytes > 0) this.#setErrors(slot, 0);
  }

  #setErrors(slot: number, bytes: number): void {
    this.#errorBytes += bytes - this.#errors.at(slot);
    this.#errors.set(slot, bytes);
  }

  get total(): number {
    return this.homes.total + this.facts.total;
  }

  of(segmentNumber: number): number {
    return this.homes.of(segmentNumber) + this.facts.of(segmentNumber);
  }
}
