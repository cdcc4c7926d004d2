/** Consecutive complete frames with verified checksums, starting at the beginning of `buffer`. */
export interface Chunk {
  readonly buffer: Uint8Array;
  readonly view: DataView;
  /** The frames' range in the file. An empty chunk marks the end of a segment. */
  start: number;
  end: number;
}

/**
 * Indexes of the 32-bit control cells that follow the chunks. From `bounds` on, each chunk has a start and an end cell.
 */
const CELL = { nextSegment: 0, filled: 1, freed: 2, stopped: 3, bounds: 4 } as const;

interface RingSize {
  readonly chunks: number;
  /** A multiple of 8. */
  readonly chunkBytes: number;
}

/** The shared memory from which each thread constructs its side of the ring. */
export interface RingMemory extends RingSize {
  readonly shared: SharedArrayBuffer;
}

export function ringMemory(size: RingSize): RingMemory {
  const cellsBytes = (CELL.bounds + 2 * size.chunks) * Int32Array.BYTES_PER_ELEMENT;
  return { ...size, shared: new SharedArrayBuffer(size.chunks * size.chunkBytes + cellsBytes) };
}

/**
 * A single-producer, single-consumer ring that passes chunks between threads without copying. One thread owns a chunk
 * at a time.
 */
export class ChunkRing {
  readonly #cells: Int32Array;
  readonly #bounds: Uint32Array;
  readonly #chunks: readonly Chunk[];

  constructor({ shared, chunks, chunkBytes }: RingMemory) {
    this.#cells = new Int32Array(shared, chunks * chunkBytes, CELL.bounds);
    this.#bounds = new Uint32Array(shared, this.#cells.byteOffset + this.#cells.byteLength);
    this.#chunks = Array.from({ length: chunks }, (_, index) => {
      const at = index * chunkBytes;
      const buffer = new Uint8Array(shared, at, chunkBytes);
      return { buffer, view: new DataView(shared, at, chunkBytes), start: 0, end: 0 };
    });
  }

  /** Producer: claims the first segment that neither thread has started, and returns its index. */
  beginNextSegment(): number {
    return Atomics.add(this.#cells, CELL.nextSegment, 1);
  }

  /** Consumer: claims a segment; call it for each index in order. Returns `false` if the producer claimed it first. */
  claimSegment(index: number): boolean {
    return Atomics.compareExchange(this.#cells, CELL.nextSegment, index, index + 1) === index;
  }

  /** Producer: waits for a free chunk, and returns the same one until `publish`. Returns `undefined` once stopped. */
  nextFree(): Chunk | undefined {
    const filled = Atomics.load(this.#cells, CELL.filled);
    if (!this.isStopped) this.#waitWhile(CELL.freed, filled - this.#chunks.length, Number.POSITIVE_INFINITY);
    return this.isStopped ? undefined : this.#chunks[filled % this.#chunks.length];
  }

  /** Whether more than half of the chunks are waiting for the consumer. */
  get isOverHalfFull(): boolean {
    return Atomics.load(this.#cells, CELL.filled) - Atomics.load(this.#cells, CELL.freed) > this.#chunks.length / 2;
  }

  publish(start: number, end: number): void {
    this.#bounds.set([start, end], 2 * (Atomics.load(this.#cells, CELL.filled) % this.#chunks.length));
    this.#increment(CELL.filled);
  }

  /**
   * Consumer: waits for a filled chunk, and returns the same one until `free`. Returns `undefined` on timeout or once
   * stopped.
   */
  oldest(waitMs: number): Chunk | undefined {
    const freed = Atomics.load(this.#cells, CELL.freed);
    if (this.isStopped || !this.#waitWhile(CELL.filled, freed, waitMs)) return undefined;
    const index = freed % this.#chunks.length;
    const chunk = this.#chunks[index]!;
    chunk.start = this.#bounds[2 * index]!;
    chunk.end = this.#bounds[2 * index + 1]!;
    return chunk;
  }

  /**
   * Consumer: frees the oldest chunk. Waking the producer is costly, so it is woken only once the ring is half empty.
   */
  free(): void {
    Atomics.add(this.#cells, CELL.freed, 1);
    if (!this.isOverHalfFull) Atomics.notify(this.#cells, CELL.freed);
  }

  get isStopped(): boolean {
    return Atomics.load(this.#cells, CELL.stopped) !== 0;
  }

  /** Consumer: signals the producer to exit. */
  stop(): void {
    this.#increment(CELL.stopped);
    this.#increment(CELL.freed);
  }

  #increment(cell: number): void {
    Atomics.add(this.#cells, cell, 1);
    Atomics.notify(this.#cells, cell);
  }

  /** Loops because a wakeup can be for a change that was already seen. Returns `false` on timeout. */
  #waitWhile(cell: number, value: number, waitMs: number): boolean {
    while (Atomics.load(this.#cells, cell) === value) {
      if (Atomics.wait(this.#cells, cell, value, waitMs) === 'timed-out') return false;
    }
    return true;
  }
}
