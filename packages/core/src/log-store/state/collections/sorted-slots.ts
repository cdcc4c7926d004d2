const CHUNK_SLOTS_MAX = 512;

/** Names a position in the order: true for all slots before it, and false for all others. */
export type IsBefore = (slot: number) => boolean;

/**
 * Table slots in an order that the caller defines. They are kept in chunks, so a lookup is two binary searches and a
 * change shifts only one chunk.
 */
export class SortedSlots {
  /** No chunk is empty. */
  readonly #chunks: number[][] = [];

  get isEmpty(): boolean {
    return this.#chunks.length === 0;
  }

  /** The slot at the position, or `undefined` at the end. */
  at(position: IsBefore): number | undefined {
    const [chunk, index] = this.#find(position);
    return this.#chunks[chunk]?.[index];
  }

  insert(position: IsBefore, slot: number): void {
    const [chunk, index] = this.#find(position);
    const slots = this.#chunks[chunk];
    if (slots === undefined) {
      this.#chunks.push([slot]);
      return;
    }
    slots.splice(index, 0, slot);
    if (slots.length <= CHUNK_SLOTS_MAX) return;
    this.#chunks.splice(chunk, 1, slots.slice(0, CHUNK_SLOTS_MAX / 2), slots.slice(CHUNK_SLOTS_MAX / 2));
  }

  /** Removes the slot at the position, which must not be the end. */
  remove(position: IsBefore): void {
    const [chunk, index] = this.#find(position);
    const slots = this.#chunks[chunk]!;
    slots.splice(index, 1);
    if (slots.length === 0) this.#chunks.splice(chunk, 1);
    else if (!this.#mergeIfSmall(chunk)) this.#mergeIfSmall(chunk - 1);
  }

  /** The number of slots before the position. Takes one step per chunk. */
  countBefore(position: IsBefore): number {
    const [chunk, index] = this.#find(position);
    let count = index;
    for (let earlier = 0; earlier < chunk; earlier++) count += this.#chunks[earlier]!.length;
    return count;
  }

  /** The slots from the position on, in order. They must not change during the iteration. */
  *from(position: IsBefore): Generator<number, void> {
    for (let [chunk, index] = this.#find(position); chunk < this.#chunks.length; chunk++, index = 0) {
      const slots = this.#chunks[chunk]!;
      while (index < slots.length) yield slots[index++]!;
    }
  }

  /** The slots before the position, in reverse order. They must not change during the iteration. */
  *before(position: IsBefore): Generator<number, void> {
    for (let [chunk, index] = this.#find(position); chunk >= 0; index = this.#chunks[--chunk]?.length ?? 0) {
      while (index > 0) yield this.#chunks[chunk]![--index]!;
    }
  }

  /** The end of the order is the end of the last chunk. */
  #find(isBefore: IsBefore): [chunk: number, index: number] {
    const chunks = this.#chunks;
    const chunk = countLeading(chunks.length - 1, (at) => isBefore(chunks[at]!.at(-1)!));
    const slots = chunks[chunk] ?? [];
    return [chunk, countLeading(slots.length, (at) => isBefore(slots[at]!))];
  }

  #mergeIfSmall(chunk: number): boolean {
    const first = this.#chunks[chunk];
    const second = this.#chunks[chunk + 1];
    if (first === undefined || second === undefined || first.length + second.length > CHUNK_SLOTS_MAX / 2) return false;
    this.#chunks.splice(chunk, 2, first.concat(second));
    return true;
  }
}

/** Binary search for the first index below `length` that does not match; `length` if all match. */
function countLeading(length: number, matches: (index: number) => boolean): number {
  let low = 0;
  for (let high = length; low < high;) {
    const middle = (low + high) >>> 1;
    if (matches(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
