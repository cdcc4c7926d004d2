import { SeededRandom } from '@holdfast/testing';
import { type FrameHeader, frameBytes } from '../../../src/log-store/log/format/frame-codec.js';
import { SEGMENT_HEADER_BYTES } from '../../../src/log-store/log/format/segment-header.js';
import { examineLog } from '../../../src/log-store/log/recovery/log-examination.js';
import { SimDisk } from '../../sim/sim-disk.js';
import { SimFileSystem } from '../../sim/sim-file-system.js';

export const DIRECTORY = '/store';

interface FrameFacts {
  readonly header: FrameHeader;
  readonly end: number;
  readonly recordsBefore: number;
}

export interface FileFacts {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly frames: FrameFacts[];
}

/** The files of a log after its process ended. */
export interface LogSample {
  readonly files: readonly FileFacts[];
  readonly records: number;
}

/**
 * The expected result of opening a damaged log: rejection, or truncation of the tail at `cutAt` with `records` left.
 */
export type Expected = 'rejected' | { readonly cutAt: number | undefined; readonly records: number };

/** The last segment with frames. */
export function tailOf(sample: LogSample): FileFacts {
  return sample.files.findLast(({ frames }) => frames.length > 0)!;
}

/** A frame is proven durable by a later frame written after its sync. Damage past the last frame loses nothing. */
export function afterFlip(sample: LogSample, tail: FileFacts, position: number): Expected {
  if (position < SEGMENT_HEADER_BYTES) return 'rejected';
  const index = tail.frames.findIndex(({ end }) => position < end);
  if (index === -1) return { cutAt: tail.frames.at(-1)!.end, records: sample.records };
  const { header, recordsBefore } = tail.frames[index]!;
  const isProven = tail.frames.slice(index + 1).some((later) => later.header.durableUpTo >= header.seq);
  return isProven ? 'rejected' : { cutAt: header.offset, records: recordsBefore };
}

export function afterCut(sample: LogSample, tail: FileFacts, length: number): Expected {
  if (length < SEGMENT_HEADER_BYTES) return 'rejected';
  const lastComplete = tail.frames.findLast(({ end }) => end <= length);
  const cut = tail.frames.find(({ header, end }) => header.offset < length && length < end);
  const records = tail.frames.find(({ end }) => end > length)?.recordsBefore ?? sample.records;
  const start = lastComplete?.end ?? SEGMENT_HEADER_BYTES;
  return { cutAt: cut === undefined ? undefined : start, records };
}

/** Returns a disk with a copy of the sample, with some files replaced. */
export function diskOf(sample: LogSample, changed: Record<string, Uint8Array> = {}): SimDisk {
  const system = new SimFileSystem(new SimDisk(), new SeededRandom(1));
  system.createDirectory(DIRECTORY);
  for (const { name, bytes } of sample.files) {
    const file = system.open(`${DIRECTORY}/${name}`, 'create');
    file.write(changed[name] ?? bytes, 0);
    file.close();
  }
  return system.disk;
}

/** Kills the log's process and lists its files and frames. */
export function describeLog({ disk }: SimFileSystem, directory: string): LogSample {
  const files = new Map<string, FileFacts>();
  disk.kill();
  const names = [...disk.directory(directory).current.keys()].filter((name) => name.endsWith('.segment'));
  for (const name of names.toSorted()) {
    const bytes = disk.directory(directory).current.get(name)!.current.slice();
    files.set(`${directory}/${name}`, { name, bytes, frames: [] });
  }
  let records = 0;
  examineLog(new SimFileSystem(disk, new SeededRandom(1)), directory, {
    frame: (file, header) => {
      const end = header.offset + frameBytes(header.recordsBytes);
      files.get(file)!.frames.push({ header, end, recordsBefore: records });
      records += header.recordCount;
    },
  });
  return { files: [...files.values()], records };
}
