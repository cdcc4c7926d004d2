import { beginRecord, RECORD_HEADER_BYTES, RecordCursor } from '../../log/format/record-codec.js';
import { makeLocation } from '../../log/format/segment-name.js';
import { LOG_FEATURE, type LogRecord } from '../../log/log-record.js';
import type { SegmentedLog } from '../../log/segmented-log.js';
import { bytesOf } from '../../state/records/record-body.js';
import { RECORD } from '../../state/records/record-kinds.js';

/** A frame is ended at this size, even if the source frame was larger. */
const FRAME_BYTES = 16 * 1024 * 1024;
/** Bytes between syncs. The log can start a new segment only at a sync. */
const SYNC_BYTES = 8 * 1024 * 1024;

/** The destination for the records of a new log. */
export interface RecordSink {
  /** Reserves space for a record. The caller must fill it before the next call. */
  reserve(kind: number, bodyBytes: number, flags: number): LogRecord;
  /**
   * Sets bits of `LOG_FEATURE`. Call it before reserving a record that needs them, so that older releases can open a
   * new log that has no such record.
   */
  enable(features: number): void;
  /** Ends the current frame, which holds the records reserved since the last call. */
  endFrame(): void;
  /** A lower bound on the location of every future record. */
  readonly location: number;
}

export class LogSink implements RecordSink {
  readonly #log: SegmentedLog;
  readonly #nextId: number;
  #unsynced = 0;
  #location = 0;

  constructor(log: SegmentedLog, nextId: number) {
    this.#log = log;
    this.#nextId = nextId;
  }

  get location(): number {
    return this.#location;
  }

  reserve(kind: number, bodyBytes: number, flags: number): LogRecord {
    if (this.#log.pendingBytes >= FRAME_BYTES) this.endFrame();
    if (kind === RECORD.entry) this.enable(LOG_FEATURE.entries);
    if (kind === RECORD.reschedule) this.enable(LOG_FEATURE.reschedule);
    if (kind === RECORD.decide) this.enable(LOG_FEATURE.flows);
    const record = this.#log.reserve(kind, bodyBytes, flags);
    this.#location = record.location + record.recordBytes;
    return record;
  }

  endFrame(): void {
    this.#unsynced += this.#log.pendingBytes;
    this.#log.write(this.#nextId);
    if (this.#unsynced < SYNC_BYTES) return;
    this.#log.syncNow();
    this.#unsynced = 0;
  }

  enable(features: number): void {
    if (this.#log.hasFeature(features)) return;
    this.endFrame();
    this.#log.enableFeature(features);
  }
}

/** Discards all records. Used for a dry run. */
export class EmptySink implements RecordSink {
  readonly #cursor = new RecordCursor();
  #location: number;

  /** @param segmentNumber must match a real target's, because FORGOTTEN records compare locations */
  constructor(segmentNumber: number) {
    this.#location = makeLocation(segmentNumber, 0);
  }

  get location(): number {
    return this.#location;
  }

  reserve(kind: number, bodyBytes: number, flags: number): LogRecord {
    const cursor = this.#cursor;
    const bytes = RECORD_HEADER_BYTES + bodyBytes;
    if (cursor.buffer.length < bytes) {
      cursor.buffer = new Uint8Array(bytes * 2);
      cursor.view = new DataView(cursor.buffer.buffer);
    }
    beginRecord(cursor.view, 0, kind, flags, bodyBytes);
    cursor.point(0, this.#location);
    this.#location += bytes;
    return cursor;
  }

  enable(): void {}

  endFrame(): void {}
}

/** Appends a byte-for-byte copy of a record. @returns the copy, which is valid until the next reservation */
export function copyRecord(sink: RecordSink, record: LogRecord): LogRecord {
  const copy = sink.reserve(record.kind, record.bodyBytes, record.flags);
  copy.buffer.set(bytesOf(record), copy.offset);
  return copy;
}
