import type { LogFile } from '../disk/file-system.js';
import type { FrameBlock } from '../prefetch/block-ring.js';
import type { Prefetch } from '../prefetch/prefetch.js';

/** Small enough to stay in the CPU cache while it is read and checksummed. */
const WINDOW_BYTES = 512 * 1024;
const CACHE_LINE_BYTES = 64;
const START_BYTES = 16 * 1024;

/**
 * A sliding buffer over a file. One window can be reused for many files; its memory is bounded by the largest range
 * requested.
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
  #usesPrefetchedBlock = false;

  constructor(prefetch?: Prefetch) {
    this.#prefetch = prefetch;
  }

  /** Whether the prefetch thread has already verified the checksums of the frames in the window. */
  get isVerified(): boolean {
    return this.#usesPrefetchedBlock;
  }

  /** Switches to the start of another file. */
  use(file: LogFile, size: number): void {
    this.#file = file;
    this.#start = 0;
    this.#length = 0;
    if (size > this.#own.length && this.#own.length < WINDOW_BYTES) this.#useOwnBuffer(WINDOW_BYTES);
  }

  /**
   * Loads [position, position + bytes) of the file into `buffer`.
   * @returns the range's offset in `buffer`, valid until the next call, or -1 if the file is too short
   */
  load(position: number, bytes: number): number {
    const at = position - this.#start;
    if (at >= 0 && at + bytes <= this.#length) return at;
    const block = this.#prefetch?.blockAt(position);
    if (block !== undefined && position + bytes <= block.end) return this.#useBlock(block, position);
    this.#moveTo(position, bytes);
    return bytes <= this.#length ? 0 : -1;
  }

  /**
   * Pulls a range of `buffer` into the CPU cache by reading one byte per cache line. Another core wrote these lines;
   * fetching them in bulk avoids a stall on each record.
   */
  warm(start: number, end: number): void {
    const { buffer } = this;
    let bits = 0;
    for (let at = start; at < end; at += CACHE_LINE_BYTES) bits |= buffer[at]!;
    // Store the result so that the compiler cannot eliminate the loop.
    this.warmedBits = bits;
  }

  #useBlock(block: FrameBlock, position: number): number {
    this.bytesRead += block.end - Math.max(position, this.#start + this.#length);
    this.#usesPrefetchedBlock = true;
    this.buffer = block.buffer;
    this.view = block.view;
    this.#start = block.start;
    this.#length = block.end - block.start;
    return position - block.start;
  }

  #moveTo(position: number, bytes: number): void {
    const at = position - this.#start;
    const kept = at >= 0 && at < this.#length ? this.#length - at : 0;
    const old = this.buffer;
    if (this.isVerified || bytes > old.length) this.#useOwnBuffer(bytes);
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

  #useOwnBuffer(bytes: number): void {
    if (bytes > this.#own.length) this.#own = new Uint8Array(Math.ceil(bytes / WINDOW_BYTES) * WINDOW_BYTES);
    this.#usesPrefetchedBlock = false;
    this.buffer = this.#own;
    this.view = new DataView(this.buffer.buffer);
  }
}
