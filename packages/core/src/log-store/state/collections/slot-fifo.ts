import { invariant } from '../../../runtime/invariant.js';

const BLOCK_BITS = 13;
/** Slots per block. At 32 KiB per block, the runtime's overhead for each typed array is negligible. */
export const BLOCK_SLOTS = 1 << BLOCK_BITS;
const IN_BLOCK = BLOCK_SLOTS - 1;
/** A lane's first block starts small, because many lanes have few jobs. */
const FIRST_SLOTS = 16;
/** Marks a removed slot. */
const HOLE = 0x7fff_ffff;
/** Positions keep increasing and wrap around at this value. */
const PLACES = 2 ** 29;
/** This many consumed blocks may accumulate at the front before the block array is compacted. */
const PASSED_MAX = 64;

interface Block {
  slots: Uint32Array;
  /** The number of slots that are not holes. */
  live: number;
}

/**
 * A FIFO of slots that supports removal at any position. A removed slot leaves a four-byte hole until its whole block
 * is empty. Neither end is ever a hole, and no block consists only of holes.
 */
export class SlotFifo {
  /** Starts with `#passed` consumed entries, followed by the block that holds the head. */
  #blocks: (Block | undefined)[] = [];
  #passed = 0;
  readonly #places: number;
  /** The position at which the head's block starts. */
  #base = 0;
  /** Offsets from `#base` of the first slot and of the end, which is just after the last slot. */
  #head = 0;
  #tail = 0;
  #size = 0;
  #last = HOLE;

  /** @param places a multiple of BLOCK_SLOTS; tests pass a small value */
  constructor(places = PLACES) {
    this.#places = places;
  }

  get size(): number {
    return this.#size;
  }

  /** Whether all positions are in use, mostly by holes, so that the next push would wrap around to the head. */
  get isFull(): boolean {
    return this.#tail === this.#places;
  }

  /** The number of allocated blocks. */
  get blocks(): number {
    return this.#blocks.reduce((sum, block) => (block === undefined ? sum : sum + 1), 0);
  }

  /** Requires `size > 0`. */
  get first(): number {
    return this.#at(this.#head);
  }

  /** Requires `size > 0`. */
  get last(): number {
    return this.#last;
  }

  /** The number of slots that `pushAll` can accept now. */
  get freeInBlock(): number {
    const at = this.#tail & IN_BLOCK;
    return at === 0 ? 0 : this.#blockForNext().slots.length - at;
  }

  /** Appends a slot. The FIFO must not be full. @returns its position, which is below 2^29 */
  push(slot: number): number {
    const block = this.#blockForNext();
    const at = this.#tail & IN_BLOCK;
    if (at === block.slots.length) block.slots = doubled(block.slots);
    block.slots[at] = slot;
    return this.#pushed(block, 1, slot);
  }

  /**
   * Appends `slots[from..end)`: at least one and at most `freeInBlock`.
   * @returns the position of the first slot; the others follow consecutively
   */
  pushAll(slots: Uint32Array, from: number, end: number): number {
    const block = this.#blockForNext();
    const into = block.slots;
    const shift = (this.#tail & IN_BLOCK) - from;
    invariant(shift + end <= into.length, 'slots that are pushed together fit into one block');
    for (let index = from; index < end; index++) into[shift + index] = slots[index]!;
    return this.#pushed(block, end - from, slots[end - 1]!);
  }

  #pushed(block: Block, count: number, last: number): number {
    const place = this.#base + this.#tail;
    block.live += count;
    this.#size += count;
    this.#tail += count;
    this.#last = last;
    return place < this.#places ? place : place - this.#places;
  }

  /** Removes the slot at a position that `push` returned. */
  removeAt(place: number): void {
    const offset = (place - this.#base + this.#places) % this.#places;
    const index = this.#index(offset);
    const block = this.#blocks[index]!;
    block.slots[offset & IN_BLOCK] = HOLE;
    block.live--;
    this.#size--;
    if (this.#size === 0) {
      this.#reset(block);
      return;
    }
    if (block.live === 0) this.#blocks[index] = undefined;
    if (offset === this.#head) this.#dropFront();
    else if (offset === this.#tail - 1) this.#dropBack();
  }

  /** Visits slots in order until `visit` returns false. */
  visit(visit: (slot: number) => boolean): void {
    for (let offset = this.#head; offset < this.#tail; offset = this.#next(offset)) {
      const slot = this.#at(offset);
      if (slot !== HOLE && !visit(slot)) return;
    }
  }

  #index(offset: number): number {
    return this.#passed + (offset >> BLOCK_BITS);
  }

  #at(offset: number): number {
    return this.#blocks[this.#index(offset)]?.slots[offset & IN_BLOCK] ?? HOLE;
  }

  /** The next offset that may hold a slot. */
  #next(offset: number): number {
    const isGone = this.#blocks[this.#index(offset)] === undefined;
    return isGone ? offset - (offset % BLOCK_SLOTS) + BLOCK_SLOTS : offset + 1;
  }

  #blockForNext(): Block {
    const index = this.#index(this.#tail);
    let block = this.#blocks[index];
    if (block === undefined) {
      block = { slots: new Uint32Array(this.#size === 0 ? FIRST_SLOTS : BLOCK_SLOTS), live: 0 };
      // A literal has capacity 1, whereas assigning into an empty array would allocate 17 elements for every lane.
      if (index === 0) this.#blocks = [block];
      else this.#blocks[index] = block;
    }
    return block;
  }

  #dropFront(): void {
    while (this.#at(this.#head) === HOLE) this.#head = this.#next(this.#head);
    while (this.#head >= BLOCK_SLOTS) this.#passBlock();
  }

  #dropBack(): void {
    while (this.#at(this.#tail - 1) === HOLE) {
      const last = this.#tail - 1;
      this.#tail = this.#blocks[this.#index(last)] === undefined ? last - (last % BLOCK_SLOTS) : last;
    }
    this.#last = this.#at(this.#tail - 1);
  }

  #passBlock(): void {
    this.#blocks[this.#passed++] = undefined;
    this.#base = (this.#base + BLOCK_SLOTS) % this.#places;
    this.#head -= BLOCK_SLOTS;
    this.#tail -= BLOCK_SLOTS;
    if (this.#passed < PASSED_MAX || this.#passed * 2 < this.#blocks.length) return;
    this.#blocks.splice(0, this.#passed);
    this.#passed = 0;
  }

  /** Resets the positions of an empty FIFO, keeping one block for reuse. */
  #reset(block: Block): void {
    this.#blocks = [block];
    this.#passed = 0;
    this.#base = 0;
    this.#head = 0;
    this.#tail = 0;
  }
}

function doubled(slots: Uint32Array): Uint32Array {
  const wider = new Uint32Array(slots.length * 2);
  wider.set(slots);
  return wider;
}
