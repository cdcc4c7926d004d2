import { LogCorruptError } from '@holdfast/contract';
import type { FileSystem, LogFile } from '../disk/file-system.js';
import { encodeFrameHeader, FRAME_TYPE } from '../format/frame-codec.js';
import { encodeSegmentHeader } from '../format/segment-header.js';
import { FrameReader } from '../reading/frame-reader.js';
import { ReadWindow } from '../reading/read-window.js';
import { createFileAtomically, writeFully } from '../writing/segment-writer.js';
import type { ReadSegment } from './segment-chain.js';

/** Small frames are batched into writes of this size. */
const BATCH_BYTES = 256 * 1024;

export interface RewriteTarget {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  /** The salt of the new file. */
  readonly salt: bigint;
  /** The SEAL frame to append, encoded with the new salt. */
  readonly seal: { readonly bytes: Uint8Array; readonly offset: number };
}

/**
 * Replaces a segment with a durable copy of its valid frames, preserving all offsets. Truncating in place would be
 * unsafe: after a failed sync the page cache may hold data that is not on disk, and truncated bytes could reappear
 * after newly written ones.
 */
export function rewriteSegment(segment: ReadSegment, target: RewriteTarget): void {
  // The source is closed before the copy replaces it: Windows cannot replace an open file.
  const fill = (file: LogFile) => {
    const source = target.fileSystem.open(segment.file, 'read');
    try {
      copyFrames(segment, source, file, target);
    } finally {
      source.close();
    }
  };
  createFileAtomically(target.fileSystem, target.directory, segment.file, fill).close();
}

function copyFrames(segment: ReadSegment, source: LogFile, file: LogFile, { salt, seal }: RewriteTarget): void {
  const window = new ReadWindow();
  const reader = new FrameReader(source, window, segment.header);
  const batch = new WriteBatch(file, Math.min(BATCH_BYTES, seal.offset + seal.bytes.length));
  batch.add(encodeSegmentHeader({ ...segment.header, salt }));
  while (reader.position < seal.offset) {
    const frame = reader.next();
    if (frame === undefined || frame.header.type === FRAME_TYPE.seal) break;
    encodeFrameHeader(window.buffer, window.view, frame.at, { ...frame.header, salt });
    batch.add(window.buffer.subarray(frame.at, frame.at + frame.bytes));
  }
  if (batch.end !== seal.offset) {
    throw new LogCorruptError(segment.file, batch.end, 'its contents changed between two reads during recovery');
  }
  batch.add(seal.bytes);
  batch.flush();
}

class WriteBatch {
  readonly #file: LogFile;
  readonly #buffer: Uint8Array;
  #length = 0;
  #written = 0;

  constructor(file: LogFile, bytes: number) {
    this.#file = file;
    this.#buffer = new Uint8Array(bytes);
  }

  get end(): number {
    return this.#written + this.#length;
  }

  add(bytes: Uint8Array): void {
    if (this.#length + bytes.length > this.#buffer.length) this.flush();
    if (bytes.length > this.#buffer.length) {
      this.#write(bytes);
      return;
    }
    this.#buffer.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  flush(): void {
    const length = this.#length;
    this.#length = 0;
    this.#write(this.#buffer.subarray(0, length));
  }

  #write(bytes: Uint8Array): void {
    writeFully(this.#file, bytes, this.#written);
    this.#written += bytes.length;
  }
}
