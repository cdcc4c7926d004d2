import type { LogFile } from '../disk/file-system.js';
import type { Piece } from '../prefetch/chunk-ring.js';
import type { Prefetch } from '../prefetch/prefetch.js';

/** Small enough to stay in the processor's cache while it is read and summed. */
const WINDOW_BYTES = 512 * 1024;
const CACHE_LINE_BYTES = 64;
const START_BYTES = 16 * 1024;

/**
 * A piece of a file in memory, moved along as it is read. One window serves many files, and memory is bounded by the largest
 * piece asked for.
 */
export class ReadWindow {
  #own = new Uint8Array(START_BYTES);
  buffer: Uint8Array = this.#own;
  view: DataView = new DataView(this.#own.buffer);
  bytesRead = 0;
  warmedBits = 0;
  readonly #prefetch: Prefetch | undefined;
  #file: LogFile | undefined;
  #start = 0;
  #length = 0;
  #showsPiece = false;

  constructor(prefetch?: Prefetch) {
    this.#prefetch = prefetch;
  }

  /** The frames that it shows are known to match their checksums. */
  get isSummed(): boolean {
    return this.#showsPiece;
  }

  /** Goes to the beginning of a file of this size. */
  use(file: LogFile, size: number): void {
    this.#file = file;
    this.#start = 0;
    this.#length = 0;
    if (size > this.#own.length && this.#own.length < WINDOW_BYTES) this.#showOwn(WINDOW_BYTES);
  }

  /**
   * Brings [position, position + bytes) of the file into `buffer`.
   * @returns where it begins there, until the next call; -1 when the file ends before.
   */
  load(position: number, bytes: number): number {
    const at = position - this.#start;
    if (at >= 0 && at + bytes <= this.#length) return at;
    const piece = this.#prefetch?.pieceAt(position);
    if (piece !== undefined && position + bytes <= piece.end) return this.#show(piece, position);
    this.#moveTo(position, bytes);
    return bytes <= this.#length ? 0 : -1;
  }

  /**
   * Reads a byte of each line of the processor's cache in a range of `buffer`. Another core wrote them, and this asks it for many at once, where
   * a walk from record to record would wait for each (`npm run bench -- --only recovery-backlog`).
   */
  warm(start: number, end: number): void {
    const { buffer } = this;
    let bits = 0;
    for (let at = start; at < end; at += CACHE_LINE_BYTES) bits |= buffer[at]!;
    // Kept, or the compiler would leave the loop out.
    this.warmedBits = bits;
  }

  #show(piece: Piece, position: number): number {
    this.bytesRead += piece.end - Math.max(position, this.#start + this.#length);
    this.#showsPiece = true;
    this.buffer = piece.buffer;
    this.view = piece.view;
    this.#start = piece.start;
    this.#length = piece.end - piece.start;
    return position - piece.start;
  }

  #moveTo(position: number, bytes: number): void {
    const at = position - this.#start;
    const kept = at >= 0 && at < this.#length ? this.#length - at : 0;
    const old = this.buffer;
    if (this.isSummed || bytes > old.length) this.#showOwn(bytes);
    if (kept > 0) this.buffer.set(old.subarray(at, at + kept), 0);
    this.#start = position;
    this.#length = kept;
    this.#fill();
  }

  #fill(): void {
    while (this.#length < this.buffer.length) {
      const count = this.#file?.read(this.buffer.subarray(this.#length), this.#start + this.#length) ?? 0;
      if (count === 0) return;
      this.#length += count;
      this.bytesRead += count;
    }
  }

  #showOwn(bytes: number): void {
    if (bytes > this.#own.length) this.#own = new Uint8Array(Math.ceil(bytes / WINDOW_BYTES) * WINDOW_BYTES);
    this.#showsPiece = false;
    this.buffer = this.#own;
    this.view = new DataView(this.buffer.buffer);
  }
}

/** `bytes` bytes from `position` on; fewer where the file ends before. */
export function readUpTo(file: Pick<LogFile, 'read'>, position: number, bytes: number): Uint8Array<ArrayBuffer> {
  const buffer = new Uint8Array(bytes);
  let length = 0;
  while (length < bytes) {
    const count = file.read(buffer.subarray(length), position + length);
    if (count === 0) break;
    length += count;
  }
  return buffer.subarray(0, length);
}
