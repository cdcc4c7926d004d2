import type { FrameRecords, LogRecord } from '../log-record.js';
import { crc32c } from './crc32c.js';

/*
 *  0           4     8      9       10         12
 *  | bodyBytes | crc | kind | flags | reserved | body …
 */
export const RECORD_HEADER_BYTES = 12;
const CRC_AT = 4;
/** The sum covers everything from here on. */
const SUMMED_FROM = 8;

const NO_BYTES = new Uint8Array(0);
const NO_VIEW = new DataView(NO_BYTES.buffer);

/** Where the records of a frame lie in a buffer, how many it says they are, and the location of the first. */
interface RecordRange {
  readonly start: number;
  readonly end: number;
  readonly count: number;
  readonly location: number;
}

/** What is wrong with the lengths of records, and where in the buffer. */
interface WrongRecord {
  readonly at: number;
  readonly problem: string;
}

/** The one object that is handed out for many records. */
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
  /** The location that the first byte of the buffer would have. */
  #origin = 0;

  /** Goes before the first record of a frame that has been checked. */
  enter({ start, end, count, location }: RecordRange): void {
    this.#nextAt = start;
    this.#end = end;
    this.#left = count;
    this.#origin = location - start;
  }

  next(): boolean {
    const at = this.#nextAt;
    const room = this.#end - at;
    if (this.#left === 0 || room < RECORD_HEADER_BYTES) return false;
    this.point(at, this.#origin + at);
    if (this.kind === 0 || this.recordBytes > room) return false;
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

  /** Why `next` has answered false; `undefined` if the records fill their frame as it says. */
  wrong(): WrongRecord | undefined {
    const at = this.#nextAt;
    const room = this.#end - at;
    if (this.#left === 0) return room === 0 ? undefined : { at, problem: 'a frame holds more bytes than its records' };
    if (room < RECORD_HEADER_BYTES) return { at, problem: 'a frame holds fewer records than it says' };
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

/** Writes the header but for the sum, which needs the body. */
export function beginRecord(view: DataView, at: number, kind: number, flags: number, bodyBytes: number): void {
  view.setUint32(at, bodyBytes, true);
  view.setUint32(at + SUMMED_FROM, kind | (flags << 8), true);
}

/** Writes the sum of a record whose body is in place and ends at `end`. */
export function finishRecord(bytes: Uint8Array, view: DataView, at: number, end: number): void {
  view.setUint32(at + CRC_AT, crc32c(bytes, at + SUMMED_FROM, end, 0, view), true);
}

export function recordMatches(bytes: Uint8Array, view: DataView, at: number, recordBytes: number): boolean {
  return view.getUint32(at + CRC_AT, true) === crc32c(bytes, at + SUMMED_FROM, at + recordBytes, 0, view);
}

/**
 * Calls `visit` for each of `count` records in [start, end), whose frame has been checked.
 * @returns what is wrong with their lengths, and where; `undefined` when all is well
 */
export function walkRecords(
  cursor: RecordCursor,
  range: RecordRange,
  visit: (record: LogRecord) => void,
): WrongRecord | undefined {
  cursor.enter(range);
  while (cursor.next()) visit(cursor);
  return cursor.wrong();
}
