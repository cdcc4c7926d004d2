import { invariant } from '../../../runtime/invariant.js';
import { LIMITS } from '../../bounds.js';
import { crc32c } from '../format/crc32c.js';
import {
  encodeFrameHeader,
  FRAME_HEADER_BYTES,
  FRAME_TYPE,
  type FrameHeader,
  frameBytes,
} from '../format/frame-codec.js';
import { beginRecord, finishRecord, RECORD_HEADER_BYTES, RecordCursor } from '../format/record-codec.js';
import type { LogRecord } from '../log-record.js';

const START_BYTES = 64 * 1024;
/** A buffer that has grown beyond this size is discarded after its frame is written. */
const KEPT_BYTES_MAX = 8 * 1024 * 1024;

/** Builds the pending frame in memory, with records laid out exactly as they will be on disk. */
export class FrameBuffer {
  readonly #cursor = new RecordCursor();
  #length = FRAME_HEADER_BYTES;
  #records = 0;
  /**
   * The offset of the last record, whose checksum is deferred until the caller has filled its body; 0 if there is none.
   */
  #unfinishedAt = 0;

  constructor() {
    this.#resize(START_BYTES);
  }

  get records(): number {
    return this.#records;
  }

  /** The size of the header and records, without padding. */
  get length(): number {
    return this.#length;
  }

  /** @param frameLocation location of the frame's first byte */
  reserve(kind: number, flags: number, bodyBytes: number, frameLocation: number): LogRecord {
    invariant(kind > 0 && kind < 256, 'a record kind must be from 1 to 255');
    this.#finishLast();
    const at = this.#length;
    const end = at + RECORD_HEADER_BYTES + bodyBytes;
    if (end > this.#cursor.buffer.length) this.#grow(end);
    beginRecord(this.#cursor.view, at, kind, flags, bodyBytes);
    this.#cursor.point(at, frameLocation + at);
    this.#length = end;
    this.#records++;
    this.#unfinishedAt = at;
    return this.#cursor;
  }

  /** Returns the complete frame, including header and padding. The bytes are valid until the next call. */
  finish({ salt, seq, durableUpTo, offset }: Pick<FrameHeader, 'salt' | 'seq' | 'durableUpTo' | 'offset'>): Uint8Array {
    this.#finishLast();
    const { buffer, view } = this.#cursor;
    const recordsBytes = this.#length - FRAME_HEADER_BYTES;
    const bytes = frameBytes(recordsBytes);
    invariant(bytes <= buffer.length, 'a frame and its padding must fit in the buffer');
    buffer.fill(0, this.#length, bytes);
    const recordsCrc = crc32c(buffer, FRAME_HEADER_BYTES, this.#length);
    const recordCount = this.#records;
    const type = FRAME_TYPE.records;
    encodeFrameHeader(buffer, view, 0, { type, recordsBytes, recordCount, salt, seq, durableUpTo, offset, recordsCrc });
    return buffer.subarray(0, bytes);
  }

  clear(): void {
    this.#length = FRAME_HEADER_BYTES;
    this.#records = 0;
    this.#unfinishedAt = 0;
    if (this.#cursor.buffer.length > KEPT_BYTES_MAX) this.#resize(START_BYTES);
  }

  /** Returns the pending bytes, so that a record can be read before it is written. */
  pending(): Uint8Array {
    this.#finishLast();
    return this.#cursor.buffer.subarray(0, this.#length);
  }

  #finishLast(): void {
    if (this.#unfinishedAt === 0) return;
    finishRecord(this.#cursor.buffer, this.#cursor.view, this.#unfinishedAt, this.#length);
    this.#unfinishedAt = 0;
  }

  #grow(needed: number): void {
    invariant(needed <= LIMITS.frameBytesMax, 'the pending records must fit into one frame');
    const old = this.#cursor.buffer;
    // Round up to a frame boundary, so that any records that fit in the buffer also leave space for their padding.
    const padded = frameBytes(needed - FRAME_HEADER_BYTES);
    this.#resize(Math.min(Math.max(old.length * 2, padded), LIMITS.frameBytesMax));
    this.#cursor.buffer.set(old.subarray(0, this.#length));
  }

  #resize(bytes: number): void {
    this.#cursor.buffer = new Uint8Array(bytes);
    this.#cursor.view = new DataView(this.#cursor.buffer.buffer);
  }
}
