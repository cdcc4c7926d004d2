import type { Piece, PieceRing } from './chunk-ring.js';

/** Has these segments read and summed beside the caller's thread. @returns `undefined` where that does not pay, or cannot be done */
export type StartPrefetch = (
  segments: readonly { readonly file: string; readonly size: number }[],
) => Prefetch | undefined;

type SendMemory = (views: readonly ArrayBufferView[]) => void;

/**
 * What another thread has read and summed ahead (docs/internals/recovery.md, "A long log"). That thread judges nothing: whatever it leaves out, for
 * whatever reason, the caller reads and checks as it would without it.
 */
export class Prefetch {
  readonly #ring: PieceRing;
  readonly #patienceMs: number;
  readonly #send: SendMemory | undefined;
  #segments = 0;
  #hasPieces = false;

  /** @param patienceMs how long a piece is waited for. After that the other thread counts as gone. */
  constructor(ring: PieceRing, patienceMs: number, send?: SendMemory) {
    this.#ring = ring;
    this.#patienceMs = patienceMs;
    this.#send = send;
  }

  /** For each segment, in order. */
  beginSegment(): void {
    this.#hasPieces = !this.#ring.keepSegment(this.#segments++);
  }

  /** Lets go of what is left of it. */
  endSegment(): void {
    this.pieceAt(Number.POSITIVE_INFINITY);
  }

  /** The piece that holds this byte of the segment, if there is one. Those that end before it must not be looked at any more. */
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

  /** Has the pages of this memory fetched from the system, as far as the other thread can see it and has the time. */
  prefault(views: readonly ArrayBufferView[] | undefined): void {
    if (views === undefined || this.#ring.isStopped) return;
    // Any other would be copied.
    this.#send?.(views.filter(({ buffer }) => buffer instanceof SharedArrayBuffer));
  }

  stop(): void {
    this.#hasPieces = false;
    this.#ring.stop();
  }
}
