import type { LogFile } from '../disk/file-system.js';
import { readUpTo } from './read-window.js';

/** A run that goes on reads four times as much each time, up to this. To read more at once takes longer than a whole step of compaction may. */
const PIECE_BYTES_MAX = 64 * 1024;
const GROWTH = 4;
/** A record so far behind a piece still follows it: to read what lies between costs about as much as a call. */
const GAP_BYTES_MAX = 8 * 1024;
/** Each queue with a backlog reads in a place of its own, and so does compaction. */
const PIECES_MAX = 16;

/** Bytes of a file from `start` on. They are never written over, so what points into them stays valid. */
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

/** Records of one file that are asked for one behind the other, and what was read for them last. */
interface Run {
  readonly file: LogFile;
  piece: FilePiece;
}

/**
 * Reads records that lie behind each other in pieces, because a call for each costs more than all that is done with it: a long
 * backlog that is not in memory any more is worked off in the order of the log. Records here and there are read alone.
 * Records that are requested in descending order, as by a search, are read in batches too.
 *
 * Only for bytes that do not change any more.
 */
export class ReadAhead {
  /** The one that was used last is the first. */
  readonly #runs: Run[] = [];

  /**
   * A piece with `bytes` bytes from `offset` on in it; fewer where the file ends before.
   *
   * @param writtenEnd where the bytes end that do not change any more: room that was made behind them must not be remembered as zeros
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

  /** A piece that ends with the record, if the record lies shortly before the piece of a run. */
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

/** `bytes` bytes from `offset` on; fewer where the file ends before. */
export function readPiece(file: LogFile, offset: number, bytes: number): FilePiece {
  return new FilePiece(offset, readUpTo(file, offset, bytes));
}
