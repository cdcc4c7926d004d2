import { grownDoubles } from './grown-columns.js';
import type { JobColumns } from './job-columns.js';
import { SparseColumn } from './sparse-column.js';

const WORD = 2 ** 32;
const FIRST_SEGMENTS = 64;
/** A MOVE takes no more of a history along. */
const JOB_ERROR_BYTES_MAX = 256 * 1024;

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

  /** Of the errors that jobs have had since their homes were written. They are not in `total` until a MOVE takes them along. */
  get errorBytes(): number {
    return this.#errorBytes;
  }

  addError(slot: number, recordBytes: number): void {
    this.#setErrors(slot, Math.min(JOB_ERROR_BYTES_MAX, this.#errors.at(slot) + recordBytes));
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
