import type { BlockRing, FrameBlock } from './block-ring.js';

/**
 * Starts reading and checksumming the segments on another thread. Returns `undefined` if that is impossible or not
 * worthwhile.
 */
export type StartPrefetch = (
  segments: readonly { readonly file: string; readonly size: number }[],
) => Prefetch | undefined;

type SendMemory = (views: readonly ArrayBufferView[]) => void;

/**
 * Consumes frames that another thread has read and checksummed (see log-store/README.md). This is purely an
 * optimization: the caller reads and validates whatever that thread skips, for any reason.
 */
export class Prefetch {
  readonly #ring: BlockRing;
  readonly #timeoutMs: number;
  readonly #send: SendMemory | undefined;
  #segments = 0;
  #hasBlocks = false;

  /** @param timeoutMs how long to wait for a block before assuming that the other thread has died */
  constructor(ring: BlockRing, timeoutMs: number, send?: SendMemory) {
    this.#ring = ring;
    this.#timeoutMs = timeoutMs;
    this.#send = send;
  }

  /** Call this once for each segment, in order. */
  beginSegment(): void {
    this.#hasBlocks = !this.#ring.claimSegment(this.#segments++);
  }

  /** Frees the segment's remaining blocks. */
  endSegment(): void {
    this.blockAt(Number.POSITIVE_INFINITY);
  }

  /** Returns the block that contains `position`, if any. Earlier blocks are freed and must no longer be used. */
  blockAt(position: number): FrameBlock | undefined {
    while (this.#hasBlocks) {
      const block = this.#ring.oldest(this.#timeoutMs);
      if (block === undefined) {
        this.stop();
        break;
      }
      if (position < block.end) return position >= block.start ? block : undefined;
      this.#hasBlocks = block.end > block.start;
      this.#ring.free();
    }
    return undefined;
  }

  /** Asks the other thread to prefault these views when it has time. */
  prefault(views: readonly ArrayBufferView[] | undefined): void {
    if (views === undefined || this.#ring.isStopped) return;
    // postMessage would copy memory that is not shared.
    this.#send?.(views.filter(({ buffer }) => buffer instanceof SharedArrayBuffer));
  }

  stop(): void {
    this.#hasBlocks = false;
    this.#ring.stop();
  }
}
