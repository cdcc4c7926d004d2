/** Whole frames that follow each other in a file, and match their checksums. They begin where `buffer` does. */
export interface Piece {
  readonly buffer: Uint8Array;
  readonly view: DataView;
  /** Where they begin and end in the file. A piece without bytes is the last of its segment. */
  start: number;
  end: number;
}

/** Cells of 32 bits behind the pieces. From `bounds` on there are two for each piece. */
const CELL = { nextSegment: 0, filled: 1, freed: 2, stopped: 3, bounds: 4 } as const;

interface RingSize {
  readonly pieces: number;
  /** A multiple of 8. */
  readonly pieceBytes: number;
}

/** What both threads make their ring of. */
export interface RingMemory extends RingSize {
  readonly shared: SharedArrayBuffer;
}

export function ringMemory(size: RingSize): RingMemory {
  const cellsBytes = (CELL.bounds + 2 * size.pieces) * Int32Array.BYTES_PER_ELEMENT;
  return { ...size, shared: new SharedArrayBuffer(size.pieces * size.pieceBytes + cellsBytes) };
}

/** Hands pieces from one thread to another, in order and without a copy. A piece belongs to one of them at a time. */
export class PieceRing {
  readonly #cells: Int32Array;
  readonly #bounds: Uint32Array;
  readonly #pieces: readonly Piece[];

  constructor({ shared, pieces, pieceBytes }: RingMemory) {
    this.#cells = new Int32Array(shared, pieces * pieceBytes, CELL.bounds);
    this.#bounds = new Uint32Array(shared, this.#cells.byteOffset + this.#cells.byteLength);
    this.#pieces = Array.from({ length: pieces }, (_, index) => {
      const at = index * pieceBytes;
      const buffer = new Uint8Array(shared, at, pieceBytes);
      return { buffer, view: new DataView(shared, at, pieceBytes), start: 0, end: 0 };
    });
  }

  /** For the thread that fills. @returns the index of the first segment that neither thread has begun */
  beginNextSegment(): number {
    return Atomics.add(this.#cells, CELL.nextSegment, 1);
  }

  /** For the thread that takes, with each index in turn. @returns false if the other has begun that segment */
  keepSegment(index: number): boolean {
    return Atomics.compareExchange(this.#cells, CELL.nextSegment, index, index + 1) === index;
  }

  /** Waits for a piece to fill; it is the same one until `publish`. @returns `undefined` once the ring is stopped */
  vacant(): Piece | undefined {
    const filled = Atomics.load(this.#cells, CELL.filled);
    if (!this.isStopped) this.#waitWhile(CELL.freed, filled - this.#pieces.length, Number.POSITIVE_INFINITY);
    return this.isStopped ? undefined : this.#pieces[filled % this.#pieces.length];
  }

  /** More than half of the pieces wait for the thread that takes. */
  get isWellFilled(): boolean {
    return Atomics.load(this.#cells, CELL.filled) - Atomics.load(this.#cells, CELL.freed) > this.#pieces.length / 2;
  }

  publish(start: number, end: number): void {
    this.#bounds.set([start, end], 2 * (Atomics.load(this.#cells, CELL.filled) % this.#pieces.length));
    this.#raise(CELL.filled);
  }

  /** Waits for a filled piece; it is the same one until `free`. @returns `undefined` if none came in time */
  oldest(waitMs: number): Piece | undefined {
    const freed = Atomics.load(this.#cells, CELL.freed);
    if (this.isStopped || !this.#waitWhile(CELL.filled, freed, waitMs)) return undefined;
    const index = freed % this.#pieces.length;
    const piece = this.#pieces[index]!;
    piece.start = this.#bounds[2 * index]!;
    piece.end = this.#bounds[2 * index + 1]!;
    return piece;
  }

  /** To wake the other thread costs this one time, so it is done for several pieces at once. */
  free(): void {
    Atomics.add(this.#cells, CELL.freed, 1);
    if (!this.isWellFilled) Atomics.notify(this.#cells, CELL.freed);
  }

  get isStopped(): boolean {
    return Atomics.load(this.#cells, CELL.stopped) !== 0;
  }

  /** For the thread that takes: it wants no more. */
  stop(): void {
    this.#raise(CELL.stopped);
    this.#raise(CELL.freed);
  }

  #raise(cell: number): void {
    Atomics.add(this.#cells, cell, 1);
    Atomics.notify(this.#cells, cell);
  }

  /** In a loop: a thread may be woken late, for a change that it has seen already. @returns whether the value changed in time */
  #waitWhile(cell: number, value: number, waitMs: number): boolean {
    while (Atomics.load(this.#cells, cell) === value) {
      if (Atomics.wait(this.#cells, cell, value, waitMs) === 'timed-out') return false;
    }
    return true;
  }
}
