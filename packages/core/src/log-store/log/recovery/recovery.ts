import { join } from 'node:path';
import type { Random } from '@holdfast/contract';
import type { FileSystem } from '../disk/file-system.js';
import { codeOf } from '../disk/system-error.js';
import { isInUse } from '../disk/windows-files.js';
import { encodeFrameHeader, FRAME_HEADER_BYTES, FRAME_TYPE, type FrameHeader } from '../format/frame-codec.js';
import type { SegmentHeader } from '../format/segment-header.js';
import { GONE_SUFFIX } from '../format/segment-name.js';
import type { TornTail } from '../log-record.js';
import { createSegment, type SegmentWriter, writeFully } from '../writing/segment-writer.js';
import type { LogExamination } from './log-examination.js';
import { quarantineTail } from './quarantine.js';
import type { ReadSegment } from './segment-chain.js';
import { rewriteSegment } from './segment-rewrite.js';

export interface RecoveryOptions {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly random: Random;
  readonly nowMs: number;
  readonly epoch: number;
  readonly storeId: Uint8Array;
  readonly idFloor: number;
  readonly rankFloor: number;
  readonly segmentBytes: number;
  readonly addedFeatures: number;
}

/** A segment that will receive no more frames. */
export interface SealedSegment {
  readonly segmentNumber: number;
  readonly file: string;
  readonly bytes: number;
  readonly firstSeq: number;
  readonly lastSeq: number;
}

export interface Recovered {
  readonly sealed: readonly SealedSegment[];
  readonly active: SegmentWriter;
  readonly tornTail: TornTail | undefined;
}

/** A SEAL frame that is encoded before it is written, because the next segment's header must contain its checksum. */
export interface PlannedSeal {
  readonly bytes: Uint8Array;
  readonly offset: number;
  readonly seq: number;
  readonly crc: number;
}

/**
 * Acts on the result of `examineLog`: starts a new segment and seals the tail. After a crash at any step, the next
 * recovery finds the same records, because:
 * - the new segment gets no frames until everything else is done, so the tail remains the tail;
 * - the tail is atomically replaced by a durable copy or, after a CLOSE, only appended to;
 * - retired segments are removed last, since the header that retires them may exist only in the page cache until the
 *   new header is durable.
 */
export function recover(examination: LogExamination, options: RecoveryOptions): Recovered {
  const { fileSystem, directory } = options;
  for (const name of examination.temporary) removeLeftover(fileSystem, join(directory, name));
  const tail = examination.segments.at(-1);
  const salt = tail === undefined || examination.clean ? tail?.header.salt : randomSalt(options.random);
  const seal = tail === undefined || salt === undefined ? undefined : planTailSeal(tail, salt, examination.clean);
  const active = createSegment(fileSystem, directory, newHeader(examination, options, seal), options.segmentBytes);
  try {
    const tornTail = tail === undefined ? undefined : quarantineTail(tail, options);
    if (tail !== undefined && seal !== undefined && salt !== undefined) {
      if (examination.clean) appendSeal(tail, seal, fileSystem);
      else rewriteSegment(tail, { fileSystem, directory, salt, seal });
    }
    for (const { file } of examination.retired) removeRetired(fileSystem, file);
    return { sealed: describeSealed(examination, seal), active, tornTail };
  } catch (error) {
    active.file.close();
    throw error;
  }
}

/** Renames the file first: on Windows its name stays, and cannot be opened, until the last reader has closed it. */
function removeRetired(fileSystem: FileSystem, file: string): void {
  const gone = `${file}${GONE_SUFFIX}`;
  fileSystem.rename(file, gone);
  removeLeftover(fileSystem, gone);
}

/** Tolerates a retired segment that is already gone or is pinned by a reader. No new file needs its name. */
function removeLeftover(fileSystem: FileSystem, path: string): void {
  try {
    fileSystem.remove(path);
  } catch (error) {
    const isPinned = path.endsWith(GONE_SUFFIX) && isInUse(error);
    if (codeOf(error) !== 'ENOENT' && !isPinned) throw error;
  }
}

export function planSeal(header: Pick<FrameHeader, 'salt' | 'seq' | 'durableUpTo' | 'offset'>): PlannedSeal {
  const bytes = new Uint8Array(FRAME_HEADER_BYTES);
  const complete = { ...header, type: FRAME_TYPE.seal, recordsBytes: 0, recordCount: 0, recordsCrc: 0 };
  const crc = encodeFrameHeader(bytes, new DataView(bytes.buffer), 0, complete);
  return { bytes, offset: header.offset, seq: header.seq, crc };
}

export function randomSalt(random: Random): bigint {
  const bytes = random.bytes(8);
  return new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(0, true);
}

function planTailSeal(tail: ReadSegment, salt: bigint, clean: boolean): PlannedSeal {
  const hasSeal = tail.last?.type === FRAME_TYPE.seal;
  const seq = hasSeal ? tail.lastSeq : tail.lastSeq + 1;
  const offset = hasSeal ? tail.end - FRAME_HEADER_BYTES : tail.end;
  // A rewritten tail becomes visible only once it is fully durable, whereas an appended SEAL is synced together with
  // the preceding CLOSE.
  return planSeal({ salt, seq, offset, durableUpTo: clean ? seq - 2 : seq - 1 });
}

/**
 * Rewrites the CLOSE along with the SEAL. If the CLOSE's sync failed, it may exist only in a cached page that the
 * kernel considers clean until it is written again. The truncation is repeated for the same reason.
 */
function appendSeal(tail: ReadSegment, seal: PlannedSeal, fileSystem: FileSystem): void {
  const file = fileSystem.open(tail.file, 'write');
  try {
    const both = new Uint8Array(2 * FRAME_HEADER_BYTES);
    encodeFrameHeader(both, new DataView(both.buffer), 0, tail.last!);
    both.set(seal.bytes, FRAME_HEADER_BYTES);
    writeFully(file, both, seal.offset - FRAME_HEADER_BYTES);
    file.truncate(seal.offset + FRAME_HEADER_BYTES);
    file.syncData();
  } finally {
    file.close();
  }
}

function newHeader(found: LogExamination, options: RecoveryOptions, seal: PlannedSeal | undefined): SegmentHeader {
  const tail = found.segments.at(-1);
  const { unused } = found;
  // If all earlier segments were retired, only the unused segment's header still describes them.
  const before = unused?.header;
  const { epoch, storeId, idFloor, rankFloor, nowMs } = options;
  return {
    compatibleFeatures: 0,
    readOnlyFeatures: 0,
    incompatibleFeatures: ((before ?? tail?.header)?.incompatibleFeatures ?? 0) | options.addedFeatures,
    storeId,
    segmentNumber: before?.segmentNumber ?? (tail?.header.segmentNumber ?? 0) + 1,
    salt: randomSalt(options.random),
    epoch,
    firstSeq: seal === undefined ? (before?.firstSeq ?? 1) : seal.seq + 1,
    idFloor,
    tokenFloor: epoch * 2 ** 32,
    minSegment: Math.max(1, before?.minSegment ?? 1, tail?.header.minSegment ?? 1),
    createdAtMs: nowMs,
    previousSegment: tail?.header.segmentNumber ?? before?.previousSegment ?? 0,
    previousEnd: seal === undefined ? (before?.previousEnd ?? 0) : seal.offset + FRAME_HEADER_BYTES,
    previousLastSeq: seal?.seq ?? before?.previousLastSeq ?? 0,
    previousCrc: seal?.crc ?? before?.previousCrc ?? 0,
    rankFloor,
  };
}

function describeSealed(found: LogExamination, seal: PlannedSeal | undefined): SealedSegment[] {
  return found.segments.map((segment, index) => {
    const isTail = seal !== undefined && index === found.segments.length - 1;
    return {
      segmentNumber: segment.header.segmentNumber,
      file: segment.file,
      bytes: isTail ? seal.offset + FRAME_HEADER_BYTES : segment.end,
      firstSeq: segment.header.firstSeq,
      lastSeq: isTail ? seal.seq : segment.lastSeq,
    };
  });
}
