import { join } from 'node:path';
import type { Random } from '@holdfast/contract';
import type { FileSystem } from '../disk/file-system.js';
import type { FrameHeader } from '../format/frame-codec.js';
import { segmentName } from '../format/segment-name.js';
import { planSeal, randomSalt, type SealedSegment } from '../recovery/recovery.js';
import { createSegment, type SegmentWriter } from './segment-writer.js';

export interface RotationOptions {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly random: Random;
  readonly nowMs: number;
  /** The position and sequence numbers of the old segment's SEAL. */
  readonly place: Pick<FrameHeader, 'salt' | 'seq' | 'durableUpTo' | 'offset'>;
  /** Fields of the new header; see docs/reference/log-format.md. */
  readonly incompatibleFeatures: number;
  readonly idFloor: number;
  readonly rankFloor: number;
  readonly minSegment: number;
  readonly segmentBytes: number;
}

export interface Rotation {
  readonly active: SegmentWriter;
  readonly sealed: SealedSegment;
}

/**
 * Creates the next segment, then seals and closes the old one. Recovery depends on this order (see
 * docs/reference/log-format.md). Both are durable on return.
 */
export function startNextSegment(old: SegmentWriter, options: RotationOptions): Rotation {
  const { fileSystem, directory, random, nowMs, place, idFloor, rankFloor, minSegment, segmentBytes } = options;
  const seal = planSeal(place);
  const { segmentNumber, firstSeq, epoch } = old.header;
  const header = {
    ...old.header,
    incompatibleFeatures: options.incompatibleFeatures,
    segmentNumber: segmentNumber + 1,
    salt: randomSalt(random),
    firstSeq: seal.seq + 1,
    idFloor,
    // This epoch has already issued tokens, so only the next epoch's are certain to be higher.
    tokenFloor: (epoch + 1) * 2 ** 32,
    minSegment,
    createdAtMs: nowMs,
    previousSegment: segmentNumber,
    previousEnd: seal.offset + seal.bytes.length,
    previousLastSeq: seal.seq,
    previousCrc: seal.crc,
    rankFloor,
  };
  const active = createSegment(fileSystem, directory, header, segmentBytes);
  try {
    old.appendLast(seal.bytes);
    old.file.syncData();
  } catch (error) {
    active.file.close();
    throw error;
  }
  old.file.close();
  const file = join(directory, segmentName(segmentNumber));
  return { active, sealed: { segmentNumber, file, bytes: old.end, firstSeq, lastSeq: seal.seq } };
}
