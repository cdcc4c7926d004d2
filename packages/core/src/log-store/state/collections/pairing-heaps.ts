import { NONE } from '../jobs/job-columns.js';
import { SparseColumn } from './sparse-column.js';

/** Links hold an item plus one, so that the zero of an unwritten column means no item. */
const NO_NODE = 0;

/**
 * Many numbered heaps of small integers, where an item is in at most one heap. They are pairing heaps (Fredman,
 * Sedgewick, Sleator and Tarjan, 1986), which need no array of their own: 8 bytes per heap and 12 per item. Items that
 * arrive in order form a chain, so adding and removing them takes O(1). Any other removal takes O(log n) amortized.
 */
export class PairingHeaps {
  readonly #before: (first: number, second: number) => boolean;
  /** Indexed by heap. */
  readonly #root = new SparseColumn('words');
  readonly #newest = new SparseColumn('words');
  /** Indexed by node. `#previous` is the previous sibling, or the parent of a first child. */
  readonly #child = new SparseColumn('words');
  readonly #next = new SparseColumn('words');
  readonly #previous = new SparseColumn('words');

  /** @param before a strict order. An item's key may change only directly before the item is removed. */
  constructor(before: (first: number, second: number) => boolean) {
    this.#before = before;
  }

  /** The first item, or NONE. */
  first(heap: number): number {
    const root = this.#root.at(heap);
    return root === NO_NODE ? NONE : root - 1;
  }

  add(heap: number, item: number): void {
    const node = item + 1;
    const newest = this.#newest.at(heap);
    this.#child.set(node, NO_NODE);
    if (newest !== NO_NODE && this.#before(newest - 1, item)) this.#adopt(newest, node);
    else this.#root.set(heap, this.#merge(this.#root.at(heap), node));
    this.#newest.set(heap, node);
  }

  remove(heap: number, item: number): void {
    const node = item + 1;
    if (this.#newest.at(heap) === node) this.#newest.set(heap, NO_NODE);
    const heir = this.#mergeChildren(node);
    if (this.#root.at(heap) === node) this.#root.set(heap, heir);
    else this.#replace(node, heir);
  }

  /** Visits items from the first down, skipping the descendants of any item for which `visit` returns false. */
  visitDown(heap: number, visit: (item: number) => boolean): void {
    const root = this.#root.at(heap);
    if (root === NO_NODE || !visit(root - 1)) return;
    const open = [root];
    for (let parent = open.pop(); parent !== undefined; parent = open.pop()) {
      for (let node = this.#child.at(parent); node !== NO_NODE; node = this.#next.at(node)) {
        if (visit(node - 1)) open.push(node);
      }
    }
  }

  /** Puts `heir`, if there is one, in the place of a node that is not a root. */
  #replace(node: number, heir: number): void {
    const previous = this.#previous.at(node);
    const next = this.#next.at(node);
    (this.#child.at(previous) === node ? this.#child : this.#next).set(previous, heir || next);
    if (next !== NO_NODE) this.#previous.set(next, heir || previous);
    if (heir === NO_NODE) return;
    this.#previous.set(heir, previous);
    this.#next.set(heir, next);
  }

  /** Merges the children in pairs from left to right, and then the pairs from right to left. */
  #mergeChildren(parent: number): number {
    let pairs = NO_NODE;
    for (let one = this.#child.at(parent); one !== NO_NODE;) {
      const other = this.#next.at(one);
      const rest = other === NO_NODE ? NO_NODE : this.#next.at(other);
      const pair = this.#merge(other, one);
      this.#next.set(pair, pairs);
      pairs = pair;
      one = rest;
    }
    let root = NO_NODE;
    while (pairs !== NO_NODE) {
      const rest = this.#next.at(pairs);
      root = this.#merge(root, pairs);
      pairs = rest;
    }
    return root;
  }

  /** Only `one` may be NO_NODE. The sibling links of the returned root are undefined. */
  #merge(one: number, other: number): number {
    if (one === NO_NODE) return other;
    return this.#before(one - 1, other - 1) ? this.#adopt(one, other) : this.#adopt(other, one);
  }

  #adopt(parent: number, node: number): number {
    const sibling = this.#child.at(parent);
    this.#next.set(node, sibling);
    if (sibling !== NO_NODE) this.#previous.set(sibling, node);
    this.#previous.set(node, parent);
    this.#child.set(parent, node);
    return parent;
  }
}
