import type { Piece, PieceRing } from './chunk-ring.js';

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
  readonly #ring: PieceRing;
  readonly #patienceMs: number;
  readonly #send: SendMemory | undefined;
  #segments = 0;
  #hasPieces = false;

  /** @param patienceMs how long to wait for a chunk before assuming that the other thread has died */
  constructor(ring: PieceRing, patienceMs: number, send?: SendMemory) {
    this.#ring = ring;
    this.#patienceMs = patienceMs;
    this.#send = send;
  }

  /** Call this once for each segment, in order. */
  beginSegment(): void {
    this.#hasPieces = !this.#ring.keepSegment(this.#segments++);
  }

  /** Frees the segment's remaining chunks. */
  endSegment(): void {
    this.pieceAt(Number.POSITIVE_INFINITY);
  }

  /** Returns the chunk that contains `position`, if any. Earlier chunks are freed and must no longer be used. */
  pieceAt(position: number): Piece | undefined {
    while (this.#hasPieces) {
      const piece = this.#ring.oldest(this.#patienceMs);
      if (piece === undefined) {
        this.stop();
        break;
      }
      if (position < piece.end) return position >= piece.start ? piece : undefined;
      this.#hasPieces = piece.end > piece.start;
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
    this.#hasPieces = false;
    this.#ring.stop();
  }
}
