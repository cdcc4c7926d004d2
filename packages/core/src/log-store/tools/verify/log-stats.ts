import { basename } from 'node:path';
import { LogCorruptError } from '@holdfast/contract';
import type { Replay } from '../../engine/recovery/replay.js';
import type { FrameHeader } from '../../log/format/frame-codec.js';
import { RECORD_HEADER_BYTES, recordMatches } from '../../log/format/record-codec.js';
import type { SegmentHeader } from '../../log/format/segment-header.js';
import { locationOffset } from '../../log/format/segment-name.js';
import type { LogRecord } from '../../log/log-record.js';
import type { LogVisitor } from '../../log/recovery/log-examination.js';

export interface SegmentStats {
  readonly file: string;
  readonly segment: number;
  readonly epoch: number;
  readonly firstSeq: number;
  lastSeq: number;
  frames: number;
  records: number;
}

/** Counts what it replays, and verifies each record's checksum in addition to its frame's. */
export class LogStats implements LogVisitor {
  readonly segments: SegmentStats[] = [];
  storeId: Uint8Array | undefined;
  readonly #replay: Replay;
  readonly #onProgress: (readBytes: number) => void;
  /** The bytes read in earlier segments. */
  #earlierBytes = 0;
  #readBytes = 0;

  constructor(replay: Replay, onProgress: (readBytes: number) => void) {
    this.#replay = replay;
    this.#onProgress = onProgress;
  }

  segment(file: string, header: SegmentHeader): void {
    const { segmentNumber: segment, epoch, firstSeq, storeId } = header;
    this.#replay.segment(header);
    this.#earlierBytes = this.#readBytes;
    this.storeId = storeId.slice();
    const counts = { lastSeq: firstSeq - 1, frames: 0, records: 0 };
    this.segments.push({ file: basename(file), segment, epoch, firstSeq, ...counts });
  }

  frame(_file: string, header: FrameHeader): void {
    const stats = this.#last;
    stats.frames++;
    stats.lastSeq = header.seq;
    this.#readBytes = this.#earlierBytes + header.offset;
    this.#onProgress(this.#readBytes);
  }

  record(record: LogRecord): void {
    const { buffer, view, offset, recordBytes, location } = record;
    const stats = this.#last;
    if (!recordMatches(buffer, view, offset - RECORD_HEADER_BYTES, recordBytes)) {
      throw new LogCorruptError(stats.file, locationOffset(location), 'a record does not match its own checksum');
    }
    this.#replay.record(record);
    stats.records++;
  }

  get frames(): number {
    return this.segments.reduce((sum, { frames }) => sum + frames, 0);
  }

  get records(): number {
    return this.segments.reduce((sum, { records }) => sum + records, 0);
  }

  get #last(): SegmentStats {
    const last = this.segments.at(-1);
    if (last === undefined) throw new Error('A frame was visited before its segment.');
    return last;
  }
}
