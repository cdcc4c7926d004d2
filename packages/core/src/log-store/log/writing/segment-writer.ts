import { basename, dirname, join } from 'node:path';
import type { FileSystem, LogFile } from '../disk/file-system.js';
import { encodeSegmentHeader, SEGMENT_HEADER_BYTES, type SegmentHeader } from '../format/segment-header.js';
import { segmentName, TEMPORARY_SUFFIX } from '../format/segment-name.js';
import { requireSegmentNumber } from '../format/segment-numbers.js';

/** Writes all of `bytes`, continuing after short writes. */
export function writeFully(file: LogFile, bytes: Uint8Array, position: number): void {
  let done = 0;
  while (done < bytes.length) {
    const count = file.write(done === 0 ? bytes : bytes.subarray(done), position + done);
    if (count === 0) throw new Error('A write to the disk stored 0 bytes without reporting an error.');
    done += count;
  }
}

/**
 * Only frames up to this size trigger preallocation. For larger ones, writing every byte twice costs more than it
 * saves.
 */
const SMALL_FRAME_BYTES = 16 * 1024;
/** The first preallocation size. It doubles each time, and a large frame resets it. */
const PREALLOCATE_BYTES_MIN = 8 * 1024;
const PREALLOCATE_BYTES_MAX = 256 * 1024;
/** Preallocation ends on a page boundary so that no page is zero-filled twice. */
const PAGE_BYTES = 4 * 1024;

/**
 * Appends frames to the active segment.
 *
 * After small frames it preallocates space by writing zeros. Syncing overwritten bytes needs only a data write, whereas
 * syncing a file that has grown also waits for the file system's journal. Correctness never depends on the zeros.
 */
export class SegmentWriter {
  readonly file: LogFile;
  readonly header: SegmentHeader;
  end = SEGMENT_HEADER_BYTES;
  /** An upper bound for the end of the preallocated zeros. There are none unless it exceeds `end`. */
  #preallocatedEnd = SEGMENT_HEADER_BYTES;
  #preallocateBytes: number;
  #preallocateBytesMax: number;

  /** @param segmentBytes the rotation size, which limits preallocation; 0 disables preallocation */
  constructor(file: LogFile, header: SegmentHeader, segmentBytes: number) {
    this.file = file;
    this.header = header;
    this.#preallocateBytesMax = Math.min(PREALLOCATE_BYTES_MAX, Math.floor(segmentBytes / 4));
    this.#preallocateBytes = Math.min(PREALLOCATE_BYTES_MIN, this.#preallocateBytesMax);
  }

  append(frame: Uint8Array): void {
    writeFully(this.file, frame, this.end);
    this.end += frame.length;
    if (frame.length > SMALL_FRAME_BYTES)
      this.#preallocateBytes = Math.min(PREALLOCATE_BYTES_MIN, this.#preallocateBytesMax);
    else if (this.end >= this.#preallocatedEnd) this.#preallocate();
  }

  /**
   * Appends the file's final frame, after removing any preallocated space. The frame's sync also makes the truncation
   * durable.
   */
  appendLast(frame: Uint8Array): void {
    if (this.#preallocatedEnd > this.end) this.#truncatePreallocation();
    writeFully(this.file, frame, this.end);
    this.end += frame.length;
  }

  /** Syncs first: a crash can undo the truncation, and unsynced zeros could then reappear as garbage. */
  #truncatePreallocation(): void {
    this.file.syncData();
    this.file.truncate(this.end);
  }

  #preallocate(): void {
    if (this.#preallocateBytes === 0) return;
    const wanted = Math.ceil((this.end + this.#preallocateBytes) / PAGE_BYTES) * PAGE_BYTES - this.end;
    // Set before the write, because a failed write may still have extended the file.
    this.#preallocatedEnd = this.end + wanted;
    const made = this.file.makeRoom(wanted, this.end);
    // The disk is nearly full, so leave the remaining space for required writes.
    if (made < wanted) this.#preallocateBytesMax = 0;
    this.#preallocateBytes = Math.min(2 * this.#preallocateBytes, this.#preallocateBytesMax);
  }
}

/**
 * Creates a segment file, replacing any file with the same name. The header and the directory entry are durable on
 * return. A crash leaves at most a temporary file.
 * @param segmentBytes see SegmentWriter; 0 if no frames will be appended
 * @throws SegmentNumbersError before anything is written
 */
export function createSegment(
  fileSystem: FileSystem,
  directory: string,
  header: SegmentHeader,
  segmentBytes = 0,
): SegmentWriter {
  requireSegmentNumber(header.segmentNumber);
  const path = join(directory, segmentName(header.segmentNumber));
  const file = createFileAtomically(fileSystem, directory, path, (made) => {
    writeFully(made, encodeSegmentHeader(header), 0);
  });
  return new SegmentWriter(file, header, segmentBytes);
}

/**
 * Creates a file atomically and durably, by filling a temporary file in the log's directory and renaming it.
 * @returns the file, open for reading and writing
 */
export function createFileAtomically(
  fileSystem: FileSystem,
  directory: string,
  path: string,
  fill: (file: LogFile) => void,
): LogFile {
  const temporary = join(directory, `${basename(path)}${TEMPORARY_SUFFIX}`);
  const file = fileSystem.open(temporary, 'create');
  try {
    fill(file);
    file.sync();
    fileSystem.rename(temporary, path);
    fileSystem.syncDirectory(dirname(path));
    return file;
  } catch (error) {
    file.close();
    throw error;
  }
}
