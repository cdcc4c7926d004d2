/** Consecutive complete frames with verified checksums, starting at the beginning of `buffer`. */
export interface FrameBlock {
  readonly buffer: Uint8Array;
  readonly view: DataView;
  /** The frames' range in the file. An empty block marks the end of a segment. */
  start: number;
  end: number;
}

/**
 * Indexes of the 32-bit control cells that follow the blocks. From `bounds` on, each block has a start and an end cell.
 */
const CELL = { nextSegment: 0, filled: 1, freed: 2, stopped: 3, bounds: 4 } as const;

interface RingSize {
  readonly blocks: number;
  /** A multiple of 8. */
  readonly blockBytes: number;
}

/** The shared memory from which each thread constructs its side of the ring. */
export interface RingMemory extends RingSize {
  readonly shared: SharedArrayBuffer;
}

export function ringMemory(size: RingSize): RingMemory {
  const cellsBytes = (CELL.bounds + 2 * size.blocks) * Int32Array.BYTES_PER_ELEMENT;
  return { ...size, shared: new SharedArrayBuffer(size.blocks * size.blockBytes + cellsBytes) };
}

/**
 * A single-producer, single-consumer ring that passes blocks between threads without copying. One thread owns a block
 * at a time.
 */
export class BlockRing {
  readonly #cells: Int32Array;
  readonly #bounds: Uint32Array;
  readonly #blocks: readonly FrameBlock[];

  constructor({ shared, blocks, blockBytes }: RingMemory) {
    this.#cells = new Int32Array(shared, blocks * blockBytes, CELL.bounds);
    this.#bounds = new Uint32Array(shared, this.#cells.byteOffset + this.#cells.byteLength);
    this.#blocks = Array.from({ length: blocks }, (_, index) => {
      const at = index * blockBytes;
      const buffer = new Uint8Array(shared, at, blockBytes);
      return { buffer, view: new DataView(shared, at, blockBytes), start: 0, end: 0 };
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

  /** Producer: waits for a free block, and returns the same one until `publish`. Returns `undefined` once stopped. */
  nextFree(): FrameBlock | undefined {
    const filled = Atomics.load(this.#cells, CELL.filled);
    if (!this.isStopped) this.#waitWhile(CELL.freed, filled - this.#blocks.length, Number.POSITIVE_INFINITY);
    return this.isStopped ? undefined : this.#blocks[filled % this.#blocks.length];
  }

  /** Whether more than half of the blocks are waiting for the consumer. */
  get isOverHalfFull(): boolean {
    return Atomics.load(this.#cells, CELL.filled) - Atomics.load(this.#cells, CELL.freed) > this.#blocks.length / 2;
  }

  publish(start: number, end: number): void {
    this.#bounds.set([start, end], 2 * (Atomics.load(this.#cells, CELL.filled) % this.#blocks.length));
    this.#increment(CELL.filled);
  }

  /**
   * Consumer: waits for a filled block, and returns the same one until `free`. Returns `undefined` on timeout or once
   * stopped.
   */
  oldest(waitMs: number): FrameBlock | undefined {
    const freed = Atomics.load(this.#cells, CELL.freed);
    if (this.isStopped || !this.#waitWhile(CELL.filled, freed, waitMs)) return undefined;
    const index = freed % this.#blocks.length;
    const block = this.#blocks[index]!;
    block.start = this.#bounds[2 * index]!;
    block.end = this.#bounds[2 * index + 1]!;
    return block;
  }

  /**
   * Consumer: frees the oldest block. Waking the producer is costly, so it is woken only once the ring is half empty.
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
