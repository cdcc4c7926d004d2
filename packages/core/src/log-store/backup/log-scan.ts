/** Validates the frames that were written to a log since a head, and divides them into extents. */

import { join } from 'node:path';
import { type Clock, LogCorruptError } from '@holdfast/contract';
import { HEARTBEAT_NAMESPACES } from '@holdfast/contract/internal';
import { pause } from '../../runtime/delays.js';
import type { FileSystem } from '../log/disk/file-system.js';
import { FRAME_HEADER_BYTES, FRAME_TYPE } from '../log/format/frame-codec.js';
import { RecordCursor } from '../log/format/record-codec.js';
import { SEGMENT_HEADER_BYTES } from '../log/format/segment-header.js';
import { segmentName } from '../log/format/segment-name.js';
import { type Frame, FrameReader, findEvidence } from '../log/reading/frame-reader.js';
import { LogSnapshot } from '../log/reading/log-snapshot.js';
import { ReadWindow } from '../log/reading/read-window.js';
import { checkSegmentSequence, type FoundSegment, findSegments } from '../log/recovery/segment-chain.js';
import { decodeEntryHead } from '../state/records/entry-record.js';
import { RECORD } from '../state/records/record-kinds.js';
import type { BackupHead, Boundary, Extent, LogPosition, SegmentCopy } from './backup-head.js';

/** Small extents are replaced by one when they reach this size together, or when their segment is sealed. */
const EXTENT_BYTES = 4 * 1024 * 1024;
/** Up to this many bytes of new frames are stored in the head itself, which saves a request. */
const TAIL_BYTES_MAX = 32 * 1024;
const IDLE_NAMESPACES = new Set<string>(Object.values(HEARTBEAT_NAMESPACES));

export interface ScannedSegment extends SegmentCopy {
  /** The ends of the extents to upload, which follow `extents`. */
  readonly additions: readonly Boundary[];
}

export interface LogScan {
  readonly position: LogPosition;
  readonly segments: readonly ScannedSegment[];
  readonly tail: string;
  readonly isClosed: boolean;
  /** Whether the new frames contain more than what an idle process writes. */
  readonly hasChanges: boolean;
}

export function takeSnapshot(fileSystem: FileSystem, directory: string): LogSnapshot {
  const snapshot = LogSnapshot.take(fileSystem, directory);
  if (fileSystem.pinsOpenFiles) snapshot.detachTail();
  return snapshot;
}

/** The result is valid until `window` is used again. */
export function readSegment(
  snapshot: LogSnapshot,
  window: ReadWindow,
  number: number,
  from: number,
  end: number,
): Uint8Array {
  const path = join(snapshot.directory, segmentName(number));
  window.use(snapshot.open(path, 'read'), end);
  const at = window.load(from, end - from);
  if (at < 0) throw new Error(`${path} ends before byte ${end}, which the backup needs.`);
  return window.buffer.subarray(at, at + end - from);
}

/**
 * @param onlyEnd skips all but the last segments, which is enough for `position`
 * @throws LogCorruptError
 */
export async function scanLog(
  clock: Clock,
  snapshot: LogSnapshot,
  head: BackupHead | undefined,
  onlyEnd = false,
): Promise<LogScan> {
  const { live } = findSegments(snapshot, snapshot.directory);
  const newest = live.at(-1);
  if (newest === undefined) throw new Error(`${snapshot.directory} no longer contains a log.`);
  checkSegmentSequence(live, snapshot.directory);
  const copies = new Map(head?.segments.map((copy) => [copy.salt, copy]));
  const scanner = new SegmentScanner(snapshot, head?.lastSeq ?? 0);
  const segments: ScannedSegment[] = [];
  // An unused segment is created before its predecessor is sealed.
  const unsealed = live.slice(newest.size === SEGMENT_HEADER_BYTES ? -2 : -1);
  for (const found of onlyEnd ? unsealed : live) {
    const copy = copies.get(String(found.header.salt));
    const isTail = unsealed.includes(found);
    const isCopied = copy?.isSealed && !isTail;
    segments.push(isCopied ? { ...copy, additions: [] } : scanner.scan(found, copy, isTail, found === newest));
    // Yield, so that heartbeats are written while a large log is read.
    if (!isCopied) await pause(clock, 0);
  }
  const { storeId, epoch, idFloor } = newest.header;
  const { tail, isClosed, hasChanges, lastSeq, durableSeq } = scanner;
  const position = { storeId: Buffer.from(storeId).toString('hex'), epoch, idFloor, lastSeq, durableSeq };
  return { position, segments, tail, isClosed, hasChanges: hasChanges || epoch !== head?.epoch };
}

class SegmentScanner {
  tail = '';
  isClosed = false;
  hasChanges = false;
  lastSeq = 0;
  durableSeq = 0;
  readonly #snapshot: LogSnapshot;
  readonly #copiedSeq: number;
  readonly #window = new ReadWindow();
  readonly #cursor = new RecordCursor();

  constructor(snapshot: LogSnapshot, copiedSeq: number) {
    this.#snapshot = snapshot;
    this.#copiedSeq = copiedSeq;
  }

  /** The file and its copy have the same bytes, but after a restore or a power failure the file can be shorter. */
  scan(found: FoundSegment, copy: SegmentCopy | undefined, isTail: boolean, isNewest: boolean): ScannedSegment {
    const { salt, segmentNumber: number } = found.header;
    const file = this.#snapshot.open(found.file, 'read');
    const reader = new FrameReader(file, this.#window, {
      ...found.header,
      dataEnd: isTail ? file.dataEnd() : undefined,
    });
    const stored = copy?.extents ?? [];
    const isFull = ({ end }: Extent, index: number): boolean => end - (stored[index - 1]?.end ?? 0) >= EXTENT_BYTES;
    const full = stored.filter((extent, index) => isFull(extent, index) && extent.end < reader.dataEnd);
    const ends = this.#readFrames(found, reader, full.at(-1), isTail);
    const isSealed = reader.last?.type === FRAME_TYPE.seal;
    const last = { end: reader.position, nextSeq: reader.nextSeq };
    // Small extents are kept until their frames are uploaded again as part of a full extent or a sealed segment.
    const kept = isSealed || ends.length > 0 ? full : stored.filter(({ end }) => end <= last.end);
    const restFrom = (ends.at(-1) ?? kept.at(-1))?.end ?? 0;
    if (isNewest && last.end - restFrom <= TAIL_BYTES_MAX) {
      this.tail = Buffer.from(readSegment(this.#snapshot, this.#window, number, restFrom, last.end)).toString('base64');
    } else if (restFrom < last.end) ends.push(last);
    const isStored = stored.length === kept.length + 1 && ends.length === 1 && stored.at(-1)!.end === ends[0]!.end;
    return { number, salt: String(salt), isSealed, extents: isStored ? stored : kept, additions: isStored ? [] : ends };
  }

  /** Returns the ends of the full extents after `start`. */
  #readFrames(found: FoundSegment, reader: FrameReader, start: Boundary | undefined, isTail: boolean): Boundary[] {
    const ends: Boundary[] = [];
    if (start !== undefined) [reader.position, reader.nextSeq] = [start.end, start.nextSeq];
    for (let frame = reader.next(); frame !== undefined; frame = reader.next()) {
      this.hasChanges ||= frame.header.seq > this.#copiedSeq && !this.#isIdleWrite(frame);
      this.durableSeq = frame.header.durableUpTo;
      if (reader.position - ((ends.at(-1) ?? start)?.end ?? 0) >= EXTENT_BYTES)
        ends.push({ end: reader.position, nextSeq: reader.nextSeq });
    }
    const { position, dataEnd, nextSeq: seq, last, problem } = reader;
    // An invalid frame at the end is still being written, unless a later frame shows that it was synced.
    const isCorrupt = isTail
      ? findEvidence(this.#window, { salt: found.header.salt, position, dataEnd, seq }) !== undefined
      : last?.type !== FRAME_TYPE.seal;
    if (isCorrupt) throw new LogCorruptError(found.file, position, problem ?? 'its last frame is missing');
    this.lastSeq = seq - 1;
    this.isClosed = last?.type === FRAME_TYPE.close;
    return ends;
  }

  #isIdleWrite({ header, at }: Frame): boolean {
    const cursor = Object.assign(this.#cursor, { buffer: this.#window.buffer, view: this.#window.view });
    const start = at + FRAME_HEADER_BYTES;
    cursor.enter({ start, end: start + header.recordsBytes, count: header.recordCount, location: 0 });
    while (cursor.next()) {
      const isRenewal = cursor.kind === RECORD.entry && IDLE_NAMESPACES.has(decodeEntryHead(cursor).namespace);
      if (!isRenewal && cursor.kind !== RECORD.receipt) return false;
    }
    return true;
  }
}
