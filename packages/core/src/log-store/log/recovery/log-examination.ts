import { join } from 'node:path';
import { LogCorruptError } from '@holdfast/contract';
import type { FileSystem, LogFile } from '../disk/file-system.js';
import { FRAME_HEADER_BYTES, FRAME_TYPE, type FrameHeader } from '../format/frame-codec.js';
import { RecordCursor } from '../format/record-codec.js';
import { SEGMENT_HEADER_BYTES, type SegmentHeader } from '../format/segment-header.js';
import { COPY_SUFFIX, isTemporaryName, makeLocation, segmentName } from '../format/segment-name.js';
import type { FrameRecords, LogRecord, LogReplay } from '../log-record.js';
import type { Prefetch, StartPrefetch } from '../prefetch/prefetch.js';
import { FrameReader, findEvidence } from '../reading/frame-reader.js';
import { ReadWindow } from '../reading/read-window.js';
import {
  checkPrevious,
  checkSegmentSequence,
  type FoundSegment,
  findSegments,
  type ReadSegment,
} from './segment-chain.js';

/** Callbacks invoked in log order. Their arguments are valid only during the call. */
export interface LogVisitor {
  segment?(file: string, header: SegmentHeader): void;
  frame?(file: string, header: FrameHeader): void;
  /** Can consume a frame's records in bulk. Any that it leaves are passed to `record`. */
  frameRecords?(frame: FrameRecords): void;
  record?(record: LogRecord): void;
  memoryAhead?: LogReplay['memoryAhead'];
}

function replayVisitor(replay: LogReplay): LogVisitor {
  return {
    segment: (_, header) => replay.segment?.(header),
    frameRecords: (frame) => replay.frameRecords?.(frame),
    record: (record) => replay.record(record),
    memoryAhead: () => replay.memoryAhead?.(),
  };
}

/** The result of reading a log directory, from which recovery decides what to do. */
export interface LogExamination {
  /** The live segments, in order, excluding `unused`. The last one is the tail. */
  readonly segments: readonly ReadSegment[];
  /** A last segment with no frames, left by a process that exited before writing to it. */
  readonly unused: FoundSegment | undefined;
  /** Segments that compaction has retired but not yet removed. */
  readonly retired: readonly FoundSegment[];
  /** The names of leftover temporary files. */
  readonly temporary: readonly string[];
  /** Whether the log was closed cleanly: the tail's last bytes are a CLOSE frame. */
  readonly clean: boolean;
  readonly bytesRead: number;
  readonly records: number;
}

/**
 * Reads and validates a whole log (see docs/reference/log-format.md). Writes nothing and takes no lock, so tools can
 * run it on a directory that is in use; the last segment may then appear torn.
 * @throws LogCorruptError, LogVersionError, StoreOpenError, or whatever the visitor throws
 */
export function examineLog(
  fileSystem: FileSystem,
  directory: string,
  visitor: LogVisitor,
  startPrefetch?: StartPrefetch,
): LogExamination {
  return new Examiner(fileSystem, directory, visitor).run(startPrefetch);
}

/** Examines a log and passes its records to a replay. Returns the replay that finished: see `LogReplay.restart`. */
export function examineAndReplay(
  fileSystem: FileSystem,
  directory: string,
  replay: LogReplay,
  startPrefetch?: StartPrefetch,
): { readonly found: LogExamination; readonly replay: LogReplay } {
  const found = examineLog(fileSystem, directory, replayVisitor(replay), startPrefetch);
  const next = replay.restart?.();
  return next === undefined ? { found, replay } : examineAndReplay(fileSystem, directory, next, startPrefetch);
}

class Examiner {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  readonly #visitor: LogVisitor;
  #prefetch: Prefetch | undefined;
  #window = new ReadWindow();
  readonly #cursor = new RecordCursor();
  #records = 0;

  constructor(fileSystem: FileSystem, directory: string, visitor: LogVisitor) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
    this.#visitor = visitor;
  }

  run(startPrefetch: StartPrefetch | undefined): LogExamination {
    const entries = this.#fileSystem.list(this.#directory);
    const { live, retired } = findSegments(this.#fileSystem, this.#directory, entries);
    if (live.length === 0) rejectPartialBackup(entries, this.#directory);
    checkSegmentSequence(live, this.#directory);
    const last = live.at(-1);
    const unused = last?.size === SEGMENT_HEADER_BYTES ? last : undefined;
    const used = unused === undefined ? live : live.slice(0, -1);
    const segments = this.#readAll(used, unused !== undefined, startPrefetch);
    const temporary = entries.filter(({ name, isFile }) => isFile && isTemporaryName(name));
    return {
      segments,
      unused,
      retired,
      temporary: temporary.map(({ name }) => name),
      clean: isClean(segments.at(-1)),
      bytesRead: this.#window.bytesRead,
      records: this.#records,
    };
  }

  #readAll(used: readonly FoundSegment[], hasUnused: boolean, startPrefetch: StartPrefetch | undefined): ReadSegment[] {
    const prefetch = startPrefetch?.(used);
    this.#prefetch = prefetch;
    if (prefetch !== undefined) this.#window = new ReadWindow(prefetch);
    try {
      const segments: ReadSegment[] = [];
      for (const found of used) {
        const before = segments.at(-1);
        if (before !== undefined) checkPrevious(found, before);
        prefetch?.beginSegment();
        segments.push(this.#read(found, found === used.at(-1), hasUnused));
        prefetch?.endSegment();
      }
      return segments;
    } finally {
      prefetch?.stop();
    }
  }

  #read(found: FoundSegment, isTail: boolean, hasUnusedSuccessor: boolean): ReadSegment {
    this.#visitor.segment?.(found.file, found.header);
    return this.#withFile(found.file, (opened) => {
      const dataEnd = isTail ? opened.dataEnd() : undefined;
      const reader = new FrameReader(opened, this.#window, { ...found.header, dataEnd });
      this.#visitFrames(found, reader);
      if (isTail) this.#validateTail(found, reader, hasUnusedSuccessor);
      else validateSealed(found, reader);
      const { position: end, last, lastCrc, size } = reader;
      return {
        ...found,
        size,
        dataEnd: Math.max(end, reader.dataEnd),
        end,
        last,
        lastSeq: reader.nextSeq - 1,
        lastCrc,
      };
    });
  }

  #visitFrames(found: FoundSegment, reader: FrameReader): void {
    for (let frame = reader.next(); frame !== undefined; frame = reader.next()) {
      const { header, at } = frame;
      this.#visitor.frame?.(found.file, header);
      if (header.type !== FRAME_TYPE.records) continue;
      this.#cursor.buffer = this.#window.buffer;
      this.#cursor.view = this.#window.view;
      const start = at + FRAME_HEADER_BYTES;
      const location = makeLocation(found.header.segmentNumber, header.offset + FRAME_HEADER_BYTES);
      this.#cursor.enter({ start, end: start + header.recordsBytes, count: header.recordCount, location });
      this.#visitor.frameRecords?.(this.#cursor);
      while (this.#cursor.next()) this.#visitor.record?.(this.#cursor);
      const malformed = this.#cursor.wrong();
      if (malformed !== undefined)
        throw new LogCorruptError(found.file, header.offset + malformed.at - at, malformed.problem);
      this.#records += header.recordCount;
      this.#prefetch?.prefault(this.#visitor.memoryAhead?.());
    }
  }

  /**
   * Distinguishes a torn tail from corruption. Returns if the tail can safely be truncated after its last valid frame.
   */
  #validateTail(found: FoundSegment, reader: FrameReader, hasUnusedSuccessor: boolean): void {
    const { position, dataEnd, nextSeq } = reader;
    const lastType = reader.last?.type;
    if (lastType === FRAME_TYPE.seal) {
      // A SEAL is written only after the next segment is durable, and nothing is written after a SEAL.
      if (!hasUnusedSuccessor) {
        const next = segmentName(found.header.segmentNumber + 1);
        throw new LogCorruptError(found.file, position, `the next segment, ${next}, is missing`);
      }
      if (position < dataEnd) throw new LogCorruptError(found.file, position, 'bytes follow the end of the segment');
    }
    if (position >= dataEnd) return;
    if (lastType === FRAME_TYPE.close && !hasUnusedSuccessor) {
      throw new LogCorruptError(found.file, position, 'bytes follow the end of the log');
    }
    const tail = { salt: found.header.salt, position, dataEnd, seq: nextSeq };
    const proof = findEvidence(this.#window, tail);
    if (proof === undefined) return;
    const problem = `${reader.problem}. This is not an interrupted write: the frame at byte ${proof} shows that this commit had been synced`;
    throw new LogCorruptError(found.file, position, problem);
  }

  #withFile<Result>(file: string, use: (opened: LogFile) => Result): Result {
    const opened = this.#fileSystem.open(file, 'read');
    try {
      return use(opened);
    } finally {
      opened.close();
    }
  }
}

/** Without this check, restoring an interrupted backup would silently start an empty store. */
function rejectPartialBackup(entries: readonly { readonly name: string }[], directory: string): void {
  const begun = entries.find(({ name }) => isTemporaryName(name) && name.endsWith(COPY_SUFFIX));
  if (begun === undefined) return;
  throw new LogCorruptError(
    join(directory, begun.name),
    0,
    'the directory contains only this partial file from an interrupted backup or restore',
    'Restore a complete backup, or empty the directory to start a new store.',
  );
}

/** A segment whose successor has frames was fully synced, so any defect in it is corruption. */
function validateSealed(found: FoundSegment, reader: FrameReader): void {
  if (reader.problem !== undefined) throw new LogCorruptError(found.file, reader.position, reader.problem);
  if (reader.last?.type !== FRAME_TYPE.seal) {
    throw new LogCorruptError(found.file, reader.position, 'its last frame is missing');
  }
}

/**
 * A CLOSE is written only after everything before it is synced. Its own sync may have failed, so recovery rewrites it.
 */
function isClean(tail: ReadSegment | undefined): boolean {
  return tail?.last?.type === FRAME_TYPE.close && tail.end === tail.size && tail.last.durableUpTo === tail.lastSeq - 1;
}
