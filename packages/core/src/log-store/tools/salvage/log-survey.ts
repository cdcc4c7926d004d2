import { join } from 'node:path';
import { LogCorruptError, LogVersionError } from '@holdfast/contract';
import type { LogFile } from '../../log/disk/file-system.js';
import { readUpTo } from '../../log/disk/read-up-to.js';
import { decodeFrameHeader, FRAME_HEADER_BYTES, type FrameHeader } from '../../log/format/frame-codec.js';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES, type SegmentHeader } from '../../log/format/segment-header.js';
import { parseSegmentName } from '../../log/format/segment-name.js';
import type { LogSnapshot } from '../../log/reading/log-snapshot.js';

/** A segment that is not retired, with what its header and its successor say about it. */
export interface SurveyedSegment {
  readonly name: string;
  readonly number: number;
  readonly path: string;
  readonly file: LogFile;
  readonly bytes: number;
  /** No frame starts at or after this offset. In the tail segment, the start of the trailing zeros. */
  readonly dataEnd: number;
  /** `undefined` if the header is damaged. */
  readonly header: SegmentHeader | undefined;
  readonly headerProblem: string | undefined;
  /** The salt of the segment's frames. Without a header it is taken from a trusted frame, or is `undefined`. */
  readonly salt: bigint | undefined;
  /** The sequence number of the first frame, if the header or that frame is readable. */
  readonly firstSeq: number | undefined;
  /** Whether this segment was the last one being appended to. Invalid bytes at its end may be a torn write. */
  readonly isTail: boolean;
  /** The segment's end according to its successor's header. `undefined` if unknown. */
  readonly end: KnownEnd | undefined;
}

interface KnownEnd {
  readonly bytes: number;
  readonly lastSeq: number;
}

export interface LogSurvey {
  /** In ascending order, possibly with gaps. */
  readonly segments: readonly SurveyedSegment[];
  /** Names of retired segments that compaction has not deleted yet. */
  readonly retired: readonly string[];
  /** Names of segments that belong to other stores. */
  readonly foreign: readonly string[];
  /** The last intact segment header, if any. */
  readonly newest: SegmentHeader | undefined;
}

interface Found {
  readonly name: string;
  readonly number: number;
  readonly path: string;
  readonly file: LogFile;
  readonly header: SegmentHeader | undefined;
  readonly headerProblem: string | undefined;
}

/**
 * Lists the segments of a log, tolerating any damage.
 * @throws LogVersionError if a segment has an unsupported format
 */
export function surveyLog(snapshot: LogSnapshot): LogSurvey {
  const found = snapshot.segmentNames.map((name) => readHeader(snapshot, name));
  const newest = found.findLast(({ header }) => header !== undefined)?.header;
  const minSegment = Math.max(0, ...found.map(({ header }) => (isOf(newest, header) ? header.minSegment : 0)));
  const isRetired = ({ number }: Found) => number < minSegment;
  const isForeign = ({ header }: Found) => header !== undefined && !isOf(newest, header);
  const live = found.filter((segment) => !isRetired(segment) && !isForeign(segment));
  return {
    segments: live.map((segment, index) => describe(segment, live[index + 1], index >= live.length - 2)),
    retired: found.filter(isRetired).map(({ name }) => name),
    foreign: found.filter((segment) => !isRetired(segment) && isForeign(segment)).map(({ name }) => name),
    newest,
  };
}

function readHeader(snapshot: LogSnapshot, name: string): Found {
  const path = join(snapshot.directory, name);
  const number = parseSegmentName(name) ?? 0;
  const file = snapshot.open(path, 'read');
  const base = { name, number, path, file };
  try {
    const header = decodeSegmentHeader(readUpTo(file, 0, SEGMENT_HEADER_BYTES), path);
    if (header.segmentNumber === number) return { ...base, header, headerProblem: undefined };
    const headerProblem = `its header has the segment number ${header.segmentNumber}`;
    return { ...base, header: undefined, headerProblem };
  } catch (error) {
    if (error instanceof LogVersionError || !(error instanceof LogCorruptError)) throw error;
    return { ...base, header: undefined, headerProblem: error.problem };
  }
}

function isOf(store: SegmentHeader | undefined, header: SegmentHeader | undefined): header is SegmentHeader {
  return header?.storeId.every((byte, index) => byte === store?.storeId[index]) ?? false;
}

function describe(found: Found, next: Found | undefined, isNearEnd: boolean): SurveyedSegment {
  // Until the last segment has a frame, its predecessor is the tail and may have an incomplete end.
  const nextIsUsed = next !== undefined && next.file.size() > SEGMENT_HEADER_BYTES;
  const isTail = isNearEnd && !nextIsUsed;
  const bytes = found.file.size();
  const dataEnd = isTail ? found.file.dataEnd() : bytes;
  const end = isTail ? undefined : knownEnd(found, next);
  const salt = found.header?.salt ?? provenSalt(found.file, end);
  const firstSeq = found.header?.firstSeq ?? frameAt(found.file, SEGMENT_HEADER_BYTES)?.seq;
  return { ...found, bytes, dataEnd, salt, firstSeq, isTail, end };
}

function knownEnd(found: Found, next: Found | undefined): KnownEnd | undefined {
  if (next?.header === undefined || next.header.previousSegment !== found.number) return undefined;
  return { bytes: next.header.previousEnd, lastSeq: next.header.previousLastSeq };
}

/**
 * Recovers the salt of a segment without a header. Prefers the last frame, whose offset and sequence number the
 * successor records. Otherwise uses the first frame, whose offset can never have held payload bytes.
 */
function provenSalt(file: LogFile, end: KnownEnd | undefined): bigint | undefined {
  if (end !== undefined) {
    const last = frameAt(file, end.bytes - FRAME_HEADER_BYTES);
    if (last?.seq === end.lastSeq) return last.salt;
  }
  return frameAt(file, SEGMENT_HEADER_BYTES)?.salt;
}

function frameAt(file: LogFile, offset: number): FrameHeader | undefined {
  if (offset < SEGMENT_HEADER_BYTES) return undefined;
  const bytes = readUpTo(file, offset, FRAME_HEADER_BYTES);
  if (bytes.length < FRAME_HEADER_BYTES) return undefined;
  const header = decodeFrameHeader(bytes, new DataView(bytes.buffer), 0);
  return header?.offset === offset ? header : undefined;
}
