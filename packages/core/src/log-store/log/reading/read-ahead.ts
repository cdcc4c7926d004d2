import type { LogFile } from '../disk/file-system.js';
import { readUpTo } from '../disk/read-up-to.js';

/**
 * Each sequential read grows by a factor of GROWTH, up to this size. A larger read would exceed the time budget of a
 * compaction step.
 */
const BLOCK_BYTES_MAX = 64 * 1024;
const GROWTH = 4;
/**
 * A record within this distance of a block still counts as sequential: reading the gap costs about as much as a system
 * call.
 */
const GAP_BYTES_MAX = 8 * 1024;
/** The number of sequential runs tracked. Each queue with a backlog reads its own region, as does compaction. */
const RUNS_MAX = 16;

/** A range of a file, starting at `start`. The buffer is never reused, so views into it stay valid. */
export class FileBlock {
  readonly start: number;
  readonly end: number;
  readonly buffer: Uint8Array<ArrayBuffer>;
  readonly view: DataView<ArrayBuffer>;

  constructor(start: number, buffer: Uint8Array<ArrayBuffer>) {
    this.start = start;
    this.end = start + buffer.length;
    this.buffer = buffer;
    this.view = new DataView(buffer.buffer, buffer.byteOffset, buffer.length);
  }
}

/** A sequence of nearby reads in one file, with its most recent block. */
interface Run {
  readonly file: LogFile;
  block: FileBlock;
}

/**
 * Batches sequential record reads into blocks, because one system call per record would dominate the cost of draining a
 * backlog that is no longer in memory. Descending order, as used by searches, is batched too. Random reads fetch only
 * the record.
 *
 * Use it only for bytes that no longer change.
 */
export class ReadAhead {
  /** Most recently used first. */
  readonly #runs: Run[] = [];

  /**
   * Returns a block that contains `bytes` bytes from `offset`, or fewer at the end of the file.
   * @param writtenEnd the end of the immutable data; the preallocated zeros after it must not be cached
   */
  read(file: LogFile, offset: number, bytes: number, writtenEnd = Number.POSITIVE_INFINITY): FileBlock {
    if (bytes > BLOCK_BYTES_MAX) return readBlock(file, offset, bytes);
    const run = this.#runOf(file, offset);
    if (run === undefined)
      return this.#readBehind(file, offset, bytes) ?? this.#begin(file, readBlock(file, offset, bytes));
    if (offset + bytes <= run.block.end) return run.block;
    const wanted = Math.min(BLOCK_BYTES_MAX, GROWTH * (offset - run.block.start));
    run.block = readBlock(file, offset, Math.max(bytes, Math.min(wanted, writtenEnd - offset)));
    return run.block;
  }

  /** Extends a descending run: if the record is just before a run's block, reads a block that ends with the record. */
  #readBehind(file: LogFile, offset: number, bytes: number): FileBlock | undefined {
    const end = offset + bytes;
    const run = this.#runs.find(
      ({ file: other, block }) => other === file && offset < block.start && block.start <= end + GAP_BYTES_MAX,
    );
    if (run === undefined) return undefined;
    const wanted = Math.min(BLOCK_BYTES_MAX, GROWTH * (run.block.end - offset), end);
    const start = Math.min(offset, end - wanted);
    run.block = readBlock(file, start, end - start);
    return run.block;
  }

  #runOf(file: LogFile, offset: number): Run | undefined {
    const runs = this.#runs;
    for (let index = 0; index < runs.length; index++) {
      const run = runs[index]!;
      if (run.file !== file || offset < run.block.start || offset > run.block.end + GAP_BYTES_MAX) continue;
      if (index > 0) runs.unshift(...runs.splice(index, 1));
      return run;
    }
    return undefined;
  }

  #begin(file: LogFile, block: FileBlock): FileBlock {
    if (this.#runs.unshift({ file, block }) > RUNS_MAX) this.#runs.pop();
    return block;
  }
}

/** Reads `bytes` bytes from `offset`, or fewer at the end of the file. */
export function readBlock(file: LogFile, offset: number, bytes: number): FileBlock {
  return new FileBlock(offset, readUpTo(file, offset, bytes));
}
