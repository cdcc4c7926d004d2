import { grownCapacity, grownWords } from './column-growth.js';

/** Children per node. Four keep the tree shallow, and their keys are compared while they are in the cache. */
const BRANCHES = 4;

const FIRST_CAPACITY = 16;
/** Shared by the many heaps that have never held an item. */
const NO_ITEMS: Uint32Array = new Uint32Array(0);

/**
 * A heap of small integers (table slots) that tracks each item's position, so any item can be removed in O(log n).
 * Subclasses define the order and store the positions.
 */
export abstract class IndexedHeap {
  #items = NO_ITEMS;
  #size = 0;

  /** Whether `first` sorts before `second`. The order must be strict and must not change while both are in the heap. */
  protected abstract before(first: number, second: number): boolean;
  /** Called whenever an item gets a new position. */
  protected abstract place(item: number, position: number): void;

  get size(): number {
    return this.#size;
  }

  /** The first item. Requires `size > 0`. */
  get top(): number {
    return this.#items[0]!;
  }

  /** The item at `position`, which must be below `size`. Position 0 is the top. */
  at(position: number): number {
    return this.#items[position]!;
  }

  /** Visits items from the top down, skipping the descendants of any item for which `visit` returns false. */
  visitDown(visit: (item: number) => boolean): void {
    const open = this.#size > 0 ? [0] : [];
    for (let position = open.pop(); position !== undefined; position = open.pop()) {
      if (!visit(this.#items[position]!)) continue;
      const child = position * BRANCHES + 1;
      const end = Math.min(child + BRANCHES, this.#size);
      for (let next = child; next < end; next++) open.push(next);
    }
  }

  push(item: number): void {
    if (this.#size === this.#items.length) this.#grow();
    this.#rise(item, this.#size++);
  }

  removeAt(position: number): void {
    const last = this.#items[--this.#size]!;
    if (position === this.#size) return;
    this.#settle(last, position);
  }

  /** Restores the heap order after the key of the item at `position` changed. */
  reorder(position: number): void {
    this.#settle(this.#items[position]!, position);
  }

  #settle(item: number, position: number): void {
    const parent = (position - 1) >> 2;
    if (position > 0 && this.before(item, this.#items[parent]!)) this.#rise(item, position);
    else this.#sink(item, position);
  }

  #rise(item: number, from: number): void {
    const items = this.#items;
    let position = from;
    while (position > 0) {
      const parent = (position - 1) >> 2;
      const above = items[parent]!;
      if (!this.before(item, above)) break;
      items[position] = above;
      this.place(above, position);
      position = parent;
    }
    items[position] = item;
    this.place(item, position);
  }

  #sink(item: number, from: number): void {
    const items = this.#items;
    const size = this.#size;
    let position = from;
    for (let child = position * BRANCHES + 1; child < size; child = position * BRANCHES + 1) {
      let first = child;
      const end = Math.min(child + BRANCHES, size);
      for (let next = child + 1; next < end; next++) {
        if (this.before(items[next]!, items[first]!)) first = next;
      }
      const below = items[first]!;
      if (!this.before(below, item)) break;
      items[position] = below;
      this.place(below, position);
      position = first;
    }
    items[position] = item;
    this.place(item, position);
  }

  #grow(): void {
    this.#items = grownWords(this.#items, Math.max(FIRST_CAPACITY, grownCapacity(this.#items.length)));
  }
}
