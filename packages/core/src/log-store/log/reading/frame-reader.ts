import type { LogFile } from '../disk/file-system.js';
import { crc32c } from '../format/crc32c.js';
import {
  decodeFrameHeader,
  FRAME_HEADER_BYTES,
  FRAME_TYPE,
  type FrameHeader,
  frameBytes,
  frameHeaderCrc,
} from '../format/frame-codec.js';
import { SEGMENT_HEADER_BYTES } from '../format/segment-header.js';
import type { ReadWindow } from './read-window.js';

/** A valid frame. Its bytes start at `at` in `window.buffer` and stay there until the reader advances. */
export interface Frame {
  readonly header: FrameHeader;
  readonly headerCrc: number;
  readonly at: number;
  readonly bytes: number;
}

export interface WalkedSegment {
  readonly salt: bigint;
  readonly firstSeq: number;
  /**
   * No frame starts at or after this offset. Pass `LogFile.dataEnd()` for the tail; omit it for a sealed segment to
   * read to the end of the file.
   */
  readonly dataEnd?: number | undefined;
}

/** Iterates over a segment's frames from the start, fully validating each one. */
export class FrameReader {
  /** The end of the last valid frame, where the next one starts. */
  position = SEGMENT_HEADER_BYTES;
  nextSeq: number;
  /** The last valid frame's header; `undefined` before the first. */
  last: FrameHeader | undefined;
  lastCrc = 0;
  /** Why reading stopped early; `undefined` if it reached the end of the data. */
  problem: string | undefined;
  readonly #window: ReadWindow;
  readonly #salt: bigint;
  readonly #size: number;
  readonly #dataEnd: number;

  constructor(file: LogFile, window: ReadWindow, segment: WalkedSegment) {
    this.#window = window;
    this.#salt = segment.salt;
    this.nextSeq = segment.firstSeq;
    this.#size = file.size();
    this.#dataEnd = segment.dataEnd ?? this.#size;
    window.use(file, this.#size);
  }

  get size(): number {
    return this.#size;
  }

  get dataEnd(): number {
    return this.#dataEnd;
  }

  /** Returns the next frame, or `undefined` at the end of the data or at an invalid frame (see `problem`). */
  next(): Frame | undefined {
    if (this.position >= this.#dataEnd || this.problem !== undefined) return undefined;
    const frame = this.#check();
    if (typeof frame === 'string') {
      this.problem = frame;
      return undefined;
    }
    this.position += frame.bytes;
    this.nextSeq++;
    this.last = frame.header;
    this.lastCrc = frame.headerCrc;
    return frame;
  }

  #check(): Frame | string {
    const window = this.#window;
    let at = window.load(this.position, FRAME_HEADER_BYTES);
    if (at < 0) return 'a frame header is cut off';
    const header = decodeFrameHeader(window.buffer, window.view, at);
    if (header === undefined) return 'the frame header is missing or invalid';
    const misplaced = this.#misplaced(header);
    if (misplaced !== undefined) return misplaced;
    const bytes = frameBytes(header.recordsBytes);
    // Check the length first, so that a corrupt one cannot cause a huge allocation.
    if (bytes > this.#size - this.position) return 'a frame is cut off';
    at = window.load(this.position, bytes);
    if (at < 0) return 'a frame is cut off';
    const start = at + FRAME_HEADER_BYTES;
    const end = start + header.recordsBytes;
    if (window.isVerified) window.warm(start, end);
    const matches = window.isVerified || crc32c(window.buffer, start, end, 0, window.view) === header.recordsCrc;
    if (!matches) return 'records do not match their checksum';
    for (let index = end; index < at + bytes; index++)
      if (window.buffer[index] !== 0) return 'the frame padding is not zero';
    return { header, headerCrc: frameHeaderCrc(window.view, at), at, bytes };
  }

  #misplaced(header: FrameHeader): string | undefined {
    if (header.salt !== this.#salt) return 'the frame belongs to another file';
    if (header.offset !== this.position) return 'the frame was written for another offset';
    if (header.seq !== this.nextSeq) return 'a frame is out of order';
    const after = this.last?.type;
    if (after === FRAME_TYPE.seal) return 'a frame follows the end of the segment';
    if (after === FRAME_TYPE.close && header.type !== FRAME_TYPE.seal) return 'a frame follows the end of the log';
    return undefined;
  }
}

/**
 * Scans past an invalid frame for proof that the frame was once durable: a later header, written after that frame's
 * sync completed. Such proof distinguishes corruption from a torn write.
 * @returns the offset of that header, if there is one
 */
export function findEvidence(
  window: ReadWindow,
  tail: { readonly salt: bigint; readonly position: number; readonly dataEnd: number; readonly seq: number },
): number | undefined {
  for (let position = tail.position + 8; position < tail.dataEnd; position += 8) {
    const at = window.load(position, FRAME_HEADER_BYTES);
    if (at < 0) return undefined;
    const header = decodeFrameHeader(window.buffer, window.view, at);
    if (header === undefined || header.salt !== tail.salt || header.offset !== position) continue;
    if (header.durableUpTo >= tail.seq) return position;
  }
  return undefined;
}
