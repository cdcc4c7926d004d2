import { STORE_LIMITS } from '@holdfast/contract/internal';
import { grownDoubles } from '../collections/column-growth.js';
import { SparseColumn } from '../collections/sparse-column.js';
import type { JobColumns } from '../jobs/job-columns.js';
import { HISTORY_BYTES_MAX, HISTORY_ENTRIES_MAX } from '../records/move-record.js';
import { type NoteFields, noteBodyBytes } from '../records/note-record.js';

const WORD = 2 ** 32;
const FIRST_SEGMENTS = 64;
/** The approximate size of a MOVE without its ENQUEUE body and history. */
const MOVE_HEAD_BYTES = 100;
/** Each error in a history needs two entries: the attempt and its failure. */
const JOB_ERRORS_MAX = HISTORY_ENTRIES_MAX / 2;

/** A byte count per segment. */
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

/** Tracks the live bytes that compaction must rewrite before it can delete a segment. */
export class RetainedBytes {
  /** The home records of retained jobs. A job's home is its ENQUEUE, or its latest MOVE or REPLACE. */
  readonly homes = new SegmentBytes();
  /** Live metadata records: entries, request ids, detached dedupe windows, pauses, retention bounds and RUN_META. */
  readonly facts = new SegmentBytes();
  /** Indexed by slot: the estimated history bytes added since the job's home record. */
  readonly #histories = new SparseColumn('words');
  #historyBytes = 0;

  /**
   * Estimates how much the home records will grow from the errors, log lines and results added since they were written.
   * These bytes are not in `total` until a MOVE includes them.
   */
  get historyBytes(): number {
    return this.#historyBytes;
  }

  /**
   * Counts an error only until the history is full, since old errors are then dropped. Overcounting would make
   * compaction wait for free space that it does not need.
   */
  addError(slot: number, recordBytes: number, columns: JobColumns): void {
    this.#grow(slot, recordBytes, Math.min(HISTORY_BYTES_MAX, JOB_ERRORS_MAX * recordBytes), columns);
  }

  /** Counts log lines up to their limit. Progress is not counted, because it replaces earlier progress. */
  addLines(slot: number, note: NoteFields, columns: JobColumns): void {
    if (note.lines.length === 0) return;
    const bytes = noteBodyBytes({ ...note, progress: '' });
    const bytesMax = Math.ceil(bytes / note.lines.length) * STORE_LIMITS.logLinesMax;
    this.#grow(slot, bytes, Math.min(STORE_LIMITS.logBytesMax, bytesMax), columns);
  }

  addResult(slot: number, resultBytes: number): void {
    this.#setHistory(slot, this.#histories.at(slot) + resultBytes);
  }

  /**
   * Estimates the size of a segment's live data when rewritten without histories. Each job gains a MOVE head, counted
   * as at most the job's own size.
   * @param jobs an upper bound on the number of jobs
   */
  copyBytes(segmentNumber: number, jobs: number): number {
    return this.of(segmentNumber) + Math.min(this.of(segmentNumber), jobs * MOVE_HEAD_BYTES);
  }

  /** Uncounts the home record of a job that is being deleted or rewritten. */
  leaveHome(slot: number, columns: JobColumns): void {
    this.homes.remove(columns.enqueueLocation[slot]!, columns.enqueueBytes.at(slot));
    if (this.#historyBytes > 0) this.#setHistory(slot, 0);
  }

  #grow(slot: number, bytes: number, historyBytesMax: number, columns: JobColumns): void {
    const counted = this.#histories.at(slot);
    const inHome = columns.enqueueBytes.at(slot) - columns.payloadBytes.at(slot);
    const freeBytes = historyBytesMax - inHome;
    if (counted < freeBytes) this.#setHistory(slot, Math.min(freeBytes, counted + bytes));
  }

  #setHistory(slot: number, bytes: number): void {
    this.#historyBytes += bytes - this.#histories.at(slot);
    this.#histories.set(slot, bytes);
  }

  get total(): number {
    return this.homes.total + this.facts.total;
  }

  of(segmentNumber: number): number {
    return this.homes.of(segmentNumber) + this.facts.of(segmentNumber);
  }
}
