import { grownWords } from '../collections/column-growth.js';
import { IndexedHeap } from '../collections/indexed-heap.js';
import { NONE } from './job-columns.js';

/** The columns that leases are sorted by. */
interface LeaseKeys {
  readonly deadlineMs: Float64Array;
  readonly token: Float64Array;
}

/**
 * Orders leases by deadline, then token. Most leases start or are extended in that order, so they go into a linked list
 * with O(1) insertion and removal. A lease that ends before the tail of the list goes into a heap.
 */
export class LeaseOrder {
  readonly #keys: LeaseKeys;
  readonly #heap: LeaseHeap;
  #previous: Uint32Array;
  #next: Uint32Array;
  #head = NONE;
  #tail = NONE;

  constructor(keys: LeaseKeys, capacity: number) {
    this.#keys = keys;
    this.#heap = new LeaseHeap(keys, capacity);
    this.#previous = new Uint32Array(capacity);
    this.#next = new Uint32Array(capacity);
  }

  /** The lease that ends first, or NONE. */
  get first(): number {
    const head = this.#head;
    if (this.#heap.size === 0) return head;
    const { top } = this.#heap;
    return head !== NONE && endsBefore(this.#keys, head, top) ? head : top;
  }

  /** In no particular order. */
  *all(): Iterable<number> {
    for (let lease = this.#head; lease !== NONE; lease = this.#next[lease]!) yield lease;
    for (let position = 0; position < this.#heap.size; position++) yield this.#heap.at(position);
  }

  /** The lease's deadline and token must not change until it is removed. */
  add(lease: number): void {
    const tail = this.#tail;
    if (tail !== NONE && endsBefore(this.#keys, lease, tail)) {
      this.#heap.push(lease);
      return;
    }
    this.#heap.positions[lease] = NONE;
    this.#link(tail, lease);
    this.#link(lease, NONE);
  }

  remove(lease: number): void {
    const position = this.#heap.positions[lease]!;
    if (position === NONE) this.#link(this.#previous[lease]!, this.#next[lease]!);
    else this.#heap.removeAt(position);
  }

  grow(capacity: number): void {
    this.#previous = grownWords(this.#previous, capacity);
    this.#next = grownWords(this.#next, capacity);
    this.#heap.positions = grownWords(this.#heap.positions, capacity);
  }

  #link(first: number, second: number): void {
    if (first === NONE) this.#head = second;
    else this.#next[first] = second;
    if (second === NONE) this.#tail = first;
    else this.#previous[second] = first;
  }
}

class LeaseHeap extends IndexedHeap {
  /** Indexed by lease. NONE for a lease in the linked list. */
  positions: Uint32Array;
  readonly #keys: LeaseKeys;

  constructor(keys: LeaseKeys, capacity: number) {
    super();
    this.#keys = keys;
    this.positions = new Uint32Array(capacity);
  }

  protected override before(first: number, second: number): boolean {
    return endsBefore(this.#keys, first, second);
  }

  protected override place(lease: number, position: number): void {
    this.positions[lease] = position;
  }
}

function endsBefore({ deadlineMs, token }: LeaseKeys, first: number, second: number): boolean {
  const one = deadlineMs[first]!;
  const other = deadlineMs[second]!;
  return one === other ? token[first]! < token[second]! : one < other;
}
