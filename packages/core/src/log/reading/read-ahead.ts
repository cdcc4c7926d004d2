import type { LogFile } from '../disk/file-system.js';
import { readUpTo } from './read-window.js';

/**
 * Each sequential read grows by a factor of GROWTH, up to this size. A larger read would exceed the time budget of a
 * compaction step.
 */
const PIECE_BYTES_MAX = 64 * 1024;
const GROWTH = 4;
/**
 * A record within this distance of a chunk still counts as sequential: reading the gap costs about as much as a system
 * call.
 */
const GAP_BYTES_MAX = 8 * 1024;
/** The number of sequential runs tracked. Each queue with a backlog reads its own region, as does compaction. */
const PIECES_MAX = 16;

/** A range of a file, starting at `start`. The buffer is never reused, so views into it stay valid. */
export class FilePiece {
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

/** A sequence of nearby reads in one file, with its most recent chunk. */
interface Run {
  readonly file: LogFile;
  piece: FilePiece;
}

/**
 * Batches sequential record reads into chunks, because one system call per record would dominate the cost of draining a
 * backlog that is no longer in memory. Descending order, as used by searches, is batched too. Random reads fetch only
 * the record.
 *
 * Use it only for bytes that no longer change.
 */
export class ReadAhead {
  /** Most recently used first. */
  readonly #runs: Run[] = [];

  /**
   * Returns a chunk that contains `bytes` bytes from `offset`, or fewer at the end of the file.
   * @param writtenEnd the end of the immutable data; the preallocated zeros after it must not be cached
   */
  read(file: LogFile, offset: number, bytes: number, writtenEnd = Number.POSITIVE_INFINITY): FilePiece {
    if (bytes > PIECE_BYTES_MAX) return readPiece(file, offset, bytes);
    const run = this.#runOf(file, offset);
    if (run === undefined)
      return this.#readBehind(file, offset, bytes) ?? this.#begin(file, readPiece(file, offset, bytes));
    if (offset + bytes <= run.piece.end) return run.piece;
    const wanted = Math.min(PIECE_BYTES_MAX, GROWTH * (offset - run.piece.start));
    run.piece = readPiece(file, offset, Math.max(bytes, Math.min(wanted, writtenEnd - offset)));
    return run.piece;
  }

  /** Extends a descending run: if the record is just before a run's chunk, reads a chunk that ends with the record. */
  #readBehind(file: LogFile, offset: number, bytes: number): FilePiece | undefined {
    const end = offset + bytes;
    const run = this.#runs.find(
      ({ file: other, piece }) => other === file && offset < piece.start && piece.start <= end + GAP_BYTES_MAX,
    );
    if (run === undefined) return undefined;
    const wanted = Math.min(PIECE_BYTES_MAX, GROWTH * (run.piece.end - offset), end);
    const start = Math.min(offset, end - wanted);
    run.piece = readPiece(file, start, end - start);
    return run.piece;
  }

  #runOf(file: LogFile, offset: number): Run | undefined {
    const runs = this.#runs;
    for (let index = 0; index < runs.length; index++) {
      const run = runs[index]!;
      if (run.file !== file || offset < run.piece.start || offset > run.piece.end + GAP_BYTES_MAX) continue;
      if (index > 0) runs.unshift(...runs.splice(index, 1));
      return run;
    }
    return undefined;
  }

  #begin(file: LogFile, piece: FilePiece): FilePiece {
    if (this.#runs.unshift({ file, piece }) > PIECES_MAX) this.#runs.pop();
    return piece;
  }
}

/** Reads `bytes` bytes from `offset`, or fewer at the end of the file. */
export function readPiece(file: LogFile, offset: number, bytes: number): FilePiece {
  return new FilePiece(offset, readUpTo(file, offset, bytes));
}
