import { join } from 'node:path';
import { LogCorruptError, StoreOpenError } from '@holdfast/contract';
import type { DirectoryEntry, FileSystem } from '../disk/file-system.js';
import { readUpTo } from '../disk/read-up-to.js';
import type { FrameHeader } from '../format/frame-codec.js';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES, type SegmentHeader } from '../format/segment-header.js';
import { parseSegmentName, segmentName } from '../format/segment-name.js';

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

/** Reads the headers newest first, because newer headers determine which older segments are retired. */
export function findSegments(
  fileSystem: FileSystem,
  directory: string,
  entries = fileSystem.list(directory),
): { live: FoundSegment[]; retired: FoundSegment[] } {
  const live: FoundSegment[] = [];
  const retired: FoundSegment[] = [];
  let minSegment = 0;
  for (const entry of entries.toSorted((a, b) => (a.name < b.name ? 1 : -1))) {
    if (parseSegmentName(entry.name) === undefined) continue;
    const found = readHeader(fileSystem, join(directory, entry.name), entry);
    const isLive = found.header.segmentNumber >= minSegment;
    (isLive ? live : retired).unshift(found);
    minSegment = Math.max(minSegment, found.header.minSegment);
  }
  return { live, retired };
}

function readHeader(fileSystem: FileSystem, file: string, { name, isFile }: DirectoryEntry): FoundSegment {
  if (!isFile)
    throw new StoreOpenError(
      file,
      'a segment must be a regular file. If this entry is not part of the log, move it out of the directory.',
    );
  const opened = fileSystem.open(file, 'read');
  try {
    const size = opened.size();
    const header = decodeSegmentHeader(readUpTo(opened, 0, SEGMENT_HEADER_BYTES), file);
    if (segmentName(header.segmentNumber) === name) return { name, file, header, size };
    throw new LogCorruptError(
      file,
      40,
      `its header is that of segment ${header.segmentNumber}, which does not match the file name`,
    );
  } finally {
    opened.close();
  }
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
