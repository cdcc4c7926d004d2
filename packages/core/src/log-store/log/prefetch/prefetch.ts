import type { Chunk, ChunkRing } from './chunk-ring.js';

/**
 * Starts reading and checksumming the segments on another thread. Returns `undefined` if that is impossible or not
 * worthwhile.
 */
export type StartPrefetch = (
  segments: readonly { readonly file: string; readonly size: number }[],
) => Prefetch | undefined;

type SendMemory = (views: readonly ArrayBufferView[]) => void;

/**
 * Consumes frames that another thread has read and checksummed (see docs/internals/recovery.md). This is purely an
 * optimization: the caller reads and validates whatever that thread skips, for any reason.
 */
export class Prefetch {
  readonly #ring: ChunkRing;
  readonly #timeoutMs: number;
  readonly #send: SendMemory | undefined;
  #segments = 0;
  #hasChunks = false;

  /** @param timeoutMs how long to wait for a chunk before assuming that the other thread has died */
  constructor(ring: ChunkRing, timeoutMs: number, send?: SendMemory) {
    this.#ring = ring;
    this.#timeoutMs = timeoutMs;
    this.#send = send;
  }

  /** Call this once for each segment, in order. */
  beginSegment(): void {
    this.#hasChunks = !this.#ring.claimSegment(this.#segments++);
  }

  /** Frees the segment's remaining chunks. */
  endSegment(): void {
    this.chunkAt(Number.POSITIVE_INFINITY);
  }

  /** Returns the chunk that contains `position`, if any. Earlier chunks are freed and must no longer be used. */
  chunkAt(position: number): Chunk | undefined {
    while (this.#hasChunks) {
      const chunk = this.#ring.oldest(this.#timeoutMs);
      if (chunk === undefined) {
        this.stop();
        break;
      }
      if (position < chunk.end) return position >= chunk.start ? chunk : undefined;
      this.#hasChunks = chunk.end > chunk.start;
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
    this.#hasChunks = false;
    this.#ring.stop();
  }
}
