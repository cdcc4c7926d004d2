import { join } from 'node:path';
import { LogCorruptError } from '@holdfast/contract';
import type { FrameHeader } from '../format/frame-codec.js';
import type { SegmentHeader } from '../format/segment-header.js';
import { segmentName } from '../format/segment-name.js';

export interface FoundSegment {
  readonly name: string;
  readonly file: string;
  readonly header: SegmentHeader;
  readonly size: number;
}

/** A segment whose frames have been read. */
export interface ReadSegment extends FoundSegment {
  /** The end of its last valid frame. */
  readonly end: number;
  /** The offset just past the last non-zero byte, or `end` if that is greater. */
  readonly dataEnd: number;
  /** The last valid frame, if there is one. */
  readonly last: FrameHeader | undefined;
  readonly lastSeq: number;
  readonly lastCrc: number;
}

/** Checks that the live segments belong to one store and are numbered contiguously from `minSegment`. */
export function checkSegmentSequence(live: readonly FoundSegment[], directory: string): void {
  let expected = Math.max(1, live.at(-1)?.header.minSegment ?? 1);
  for (const { file, header } of live) {
    if (header.segmentNumber !== expected) {
      throw missingSegment(join(directory, segmentName(expected)));
    }
    const first = live[0]!.header;
    if (!header.storeId.every((byte, index) => byte === first.storeId[index])) {
      throw new LogCorruptError(file, 24, 'it belongs to another store');
    }
    expected++;
  }
}

/** Checks a header's description of the previous segment, which detects even a truncation on a frame boundary. */
export function checkPrevious(segment: FoundSegment, before: ReadSegment): void {
  const { header } = segment;
  const matches =
    header.previousSegment === before.header.segmentNumber &&
    header.previousEnd === before.end &&
    header.previousLastSeq === before.lastSeq &&
    header.previousCrc === before.lastCrc &&
    header.firstSeq === before.lastSeq + 1 &&
    header.epoch >= before.header.epoch;
  if (!matches)
    throw new LogCorruptError(segment.file, 104, 'its header does not match the end of the previous segment');
}

export function missingSegment(file: string): LogCorruptError {
  return new LogCorruptError(file, 0, 'this segment is missing');
}
