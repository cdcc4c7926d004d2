import { type FrameRecords, type LogRecord, RECORD_HEADER_BYTES } from '../log-record.js';
import { crc32c } from './crc32c.js';

export { RECORD_HEADER_BYTES };

/*
 *  0           4     8      9       10         12
 *  | bodyBytes | crc | kind | flags | reserved | body …
 */
const CRC_AT = 4;
/** The checksum covers the record from this offset on. */
const CHECKSUM_FROM = 8;

const NO_BYTES = new Uint8Array(0);
const NO_VIEW = new DataView(NO_BYTES.buffer);

/** A frame's records: their range in the buffer, their declared count and the location of the first. */
export interface RecordRange {
  readonly start: number;
  readonly end: number;
  readonly count: number;
  readonly location: number;
}

/** A malformed record and its offset in the buffer. */
interface MalformedRecord {
  readonly at: number;
  readonly problem: string;
}

/** A reusable cursor, so that iterating over records allocates nothing. */
export class RecordCursor implements FrameRecords {
  kind = 0;
  flags = 0;
  buffer: Uint8Array = NO_BYTES;
  view: DataView = NO_VIEW;
  offset = 0;
  bodyBytes = 0;
  location = 0;
  recordBytes = 0;
  #nextAt = 0;
  #end = 0;
  #left = 0;
  /** The log location that corresponds to offset 0 of the buffer. */
  #origin = 0;

  /** Positions the cursor before the first record of a validated frame. */
  enter({ start, end, count, location }: RecordRange): void {
    this.#nextAt = start;
    this.#end = end;
    this.#left = count;
    this.#origin = location - start;
  }

  next(): boolean {
    const at = this.#nextAt;
    const remaining = this.#end - at;
    if (this.#left === 0 || remaining < RECORD_HEADER_BYTES) return false;
    this.point(at, this.#origin + at);
    if (this.kind === 0 || this.recordBytes > remaining) return false;
    this.#nextAt = at + this.recordBytes;
    this.#left--;
    return true;
  }

  gather(offsets: Int32Array): number {
    const { view, kind } = this;
    const end = this.#end;
    const most = Math.min(offsets.length - 1, this.#left + 1);
    let offset = this.#nextAt + RECORD_HEADER_BYTES;
    let count = 1;
    offsets[0] = this.offset;
    for (; count < most && offset <= end; count++) {
      const at = offset - RECORD_HEADER_BYTES;
      const bodyBytes = view.getUint32(at, true);
      if (view.getUint8(at + 8) !== kind || bodyBytes > end - offset) break;
      offsets[count] = offset;
      offset += bodyBytes + RECORD_HEADER_BYTES;
    }
    offsets[count] = offset;
    this.#nextAt = offset - RECORD_HEADER_BYTES;
    this.#left -= count - 1;
    return count;
  }

  revisit(offset: number): void {
    const at = offset - RECORD_HEADER_BYTES;
    this.point(at, this.#origin + at);
  }

  /** Explains why `next` returned `false`. Returns `undefined` if the records filled the frame exactly. */
  wrong(): MalformedRecord | undefined {
    const at = this.#nextAt;
    const remaining = this.#end - at;
    if (this.#left === 0)
      return remaining === 0 ? undefined : { at, problem: 'a frame holds more bytes than its records' };
    if (remaining < RECORD_HEADER_BYTES) return { at, problem: 'a frame holds fewer records than its header declares' };
    return { at, problem: this.kind === 0 ? 'a record has kind 0' : 'a record is longer than its frame' };
  }

  /** Points at a record whose header begins at `at`. */
  point(at: number, location: number): void {
    this.offset = at + RECORD_HEADER_BYTES;
    this.bodyBytes = this.view.getUint32(at, true);
    this.recordBytes = RECORD_HEADER_BYTES + this.bodyBytes;
    this.kind = this.view.getUint8(at + 8);
    this.flags = this.view.getUint8(at + 9);
    this.location = location;
  }
}

/** Writes the record header except for the checksum, which depends on the body. */
export function beginRecord(view: DataView, at: number, kind: number, flags: number, bodyBytes: number): void {
  view.setUint32(at, bodyBytes, true);
  view.setUint32(at + CHECKSUM_FROM, kind | (flags << 8), true);
}

/** Writes the checksum of a record whose body is complete and ends at `end`. */
export function finishRecord(bytes: Uint8Array, view: DataView, at: number, end: number): void {
  view.setUint32(at + CRC_AT, crc32c(bytes, at + CHECKSUM_FROM, end, 0, view), true);
}

export function recordMatches(bytes: Uint8Array, view: DataView, at: number, recordBytes: number): boolean {
  return view.getUint32(at + CRC_AT, true) === crc32c(bytes, at + CHECKSUM_FROM, at + recordBytes, 0, view);
}

/**
 * Calls `visit` for each record of a validated frame.
 * @returns the first malformed record, or `undefined` if there is none
 */
export function walkRecords(
  cursor: RecordCursor,
  range: RecordRange,
  visit: (record: LogRecord) => void,
): MalformedRecord | undefined {
  cursor.enter(range);
  while (cursor.next()) visit(cursor);
  return cursor.wrong();
}
