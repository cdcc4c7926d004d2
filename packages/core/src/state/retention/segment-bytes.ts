import { STORE_LIMITS } from '@holdfast/contract/rules';
import { grownDoubles } from '../collections/column-growth.js';
import { SparseColumn } from '../collections/sparse-column.js';
import type { JobColumns } from '../jobs/job-columns.js';
import { HISTORY_BYTES_MAX, HISTORY_ENTRIES_MAX } from '../records/move-record.js';
import { type NoteFields, noteBodyBytes } from '../records/note-record.js';

const WORD = 2 ** 32;
const FIRST_SEGMENTS = 64;
/** About what a MOVE has beside the ENQUEUE and the history in it. */
const MOVE_HEAD_BYTES = 100;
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
export class RetainedBytes {
  /** Records that hold the kept jobs: ENQUEUE, or the last MOVE or REPLACE. */
  readonly homes = new SegmentBytes();
  /** The last word on what stands beside the jobs: requests, keys of forgotten jobs, pauses, and which ended jobs are forgotten. */
  readonly facts = new SegmentBytes();
  /** By slot. */
  readonly #histories = new SparseColumn('words');
  #historyBytes = 0;

  /** By about how much the homes of all jobs will grow for the errors, lines and results that they have had since. That is not in `total` until a MOVE takes them along. */
  get historyBytes(): number {
    return this.#historyBytes;
  }

  /** A history that is full does not grow: old errors make way. To count them all would keep compaction waiting for room that it does not need. */
  addError(slot: number, recordBytes: number, columns: JobColumns): void {
    this.#grow(slot, recordBytes, Math.min(HISTORY_BYTES_MAX, JOB_ERRORS_MAX * recordBytes), columns);
  }

  /** As of errors, only the last lines are kept. Progress takes the place of what was told before. */
  addLines(slot: number, note: NoteFields, columns: JobColumns): void {
    if (note.lines.length === 0) return;
    const bytes = noteBodyBytes({ ...note, progress: '' });
    const bytesMax = Math.ceil(bytes / note.lines.length) * STORE_LIMITS.logLinesMax;
    this.#grow(slot, bytes, Math.min(STORE_LIMITS.logBytesMax, bytesMax), columns);
  }

  addResult(slot: number, resultBytes: number): void {
    this.#setHistory(slot, this.#histories.at(slot) + resultBytes);
  }

  /** Of what a segment holds, written again without histories: each job gets a head, which is no larger than the job. @param jobs so many at most */
  copyBytes(segmentNumber: number, jobs: number): number {
    return this.of(segmentNumber) + Math.min(this.of(segmentNumber), jobs * MOVE_HEAD_BYTES);
  }

  /** The job goes, or gets another home. */
  leaveHome(slot: number, columns: JobColumns): void {
    this.homes.remove(columns.enqueueLocation[slot]!, columns.enqueueBytes.at(slot));
    if (this.#historyBytes > 0) this.#setHistory(slot, 0);
  }

  #grow(slot: number, bytes: number, historyBytesMax: number, columns: JobColumns): void {
    const counted = this.#histories.at(slot);
    const inHome = columns.enqueueBytes.at(slot) - columns.payloadBytes.at(slot);
    const room = historyBytesMax - inHome;
    if (counted < room) this.#setHistory(slot, Math.min(room, counted + bytes));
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
