import { invariant } from '../../../runtime/invariant.js';
import { grownCapacity, grownHalves, grownWords } from './column-growth.js';

/** Cells per chunk. Each bucket in use wastes half a chunk on average. */
const CHUNK = 64;
const CHUNK_SHIFT = 6;
const FIRST_CHUNKS = 16;
const NO_CHUNK = 0xffff_ffff;

/**
 * Unordered buckets of small integers (table slots), stored as chunks of cells in one array at four bytes per item.
 * Removal by cell is O(1): the bucket's last item moves into the gap.
 */
export abstract class BucketCells {
  #cells: Uint32Array = new Uint32Array(0);
  /** Indexed by chunk: its bucket, and the previous chunk in that bucket or in the free list. */
  #bucketOf: Uint16Array = new Uint16Array(0);
  #before: Uint32Array = new Uint32Array(0);
  #firstFree = NO_CHUNK;
  /** Indexed by bucket: the chunk being filled, and the number of cells used in it. */
  readonly #last: Uint32Array;
  readonly #filled: Uint8Array;
  #size = 0;

  constructor(buckets: number) {
    invariant(buckets <= 0xffff, 'bucket numbers fit in 16 bits');
    this.#last = new Uint32Array(buckets).fill(NO_CHUNK);
    this.#filled = new Uint8Array(buckets);
  }

  /** Called whenever an item is stored in a cell or moves to another one. */
  protected abstract placeInCell(item: number, cell: number): void;

  get cellsInUse(): number {
    return this.#size;
  }

  isEmpty(bucket: number): boolean {
    return this.#last[bucket] === NO_CHUNK;
  }

  addTo(bucket: number, item: number): void {
    let chunk = this.#last[bucket]!;
    if (chunk === NO_CHUNK || this.#filled[bucket] === CHUNK) chunk = this.#startChunk(bucket, chunk);
    const cell = (chunk << CHUNK_SHIFT) + this.#filled[bucket]!++;
    this.#cells[cell] = item;
    this.#size++;
    this.placeInCell(item, cell);
  }

  /** Removes the item in `cell`. @returns the bucket that held it */
  removeFrom(cell: number): number {
    const bucket = this.#bucketOf[cell >>> CHUNK_SHIFT]!;
    const lastCell = this.#lastCell(bucket);
    const last = this.#cells[lastCell]!;
    this.#dropLast(bucket);
    if (cell !== lastCell) {
      this.#cells[cell] = last;
      this.placeInCell(last, cell);
    }
    return bucket;
  }

  /** Removes and returns an arbitrary item. The bucket must not be empty. */
  takeFrom(bucket: number): number {
    const item = this.#cells[this.#lastCell(bucket)]!;
    this.#dropLast(bucket);
    return item;
  }

  #lastCell(bucket: number): number {
    return (this.#last[bucket]! << CHUNK_SHIFT) + this.#filled[bucket]! - 1;
  }

  #dropLast(bucket: number): void {
    this.#size--;
    if (--this.#filled[bucket]! > 0) return;
    const chunk = this.#last[bucket]!;
    const before = this.#before[chunk]!;
    this.#last[bucket] = before;
    this.#filled[bucket] = before === NO_CHUNK ? 0 : CHUNK;
    this.#before[chunk] = this.#firstFree;
    this.#firstFree = chunk;
  }

  #startChunk(bucket: number, before: number): number {
    if (this.#firstFree === NO_CHUNK) this.#grow();
    const chunk = this.#firstFree;
    this.#firstFree = this.#before[chunk]!;
    this.#before[chunk] = before;
    this.#bucketOf[chunk] = bucket;
    this.#last[bucket] = chunk;
    this.#filled[bucket] = 0;
    return chunk;
  }

  #grow(): void {
    const chunks = this.#before.length;
    const wanted = Math.max(FIRST_CHUNKS, grownCapacity(chunks << CHUNK_SHIFT) >>> CHUNK_SHIFT);
    this.#cells = grownWords(this.#cells, wanted << CHUNK_SHIFT);
    this.#bucketOf = grownHalves(this.#bucketOf, wanted);
    this.#before = grownWords(this.#before, wanted);
    for (let chunk = wanted - 1; chunk >= chunks; chunk--) {
      this.#before[chunk] = this.#firstFree;
      this.#firstFree = chunk;
    }
  }
}
