import { grownCapacity, grownDoubles, grownWords } from '../collections/column-growth.js';
import type { RecordPlace } from '../records/forgotten-record.js';
import type { SegmentBytes } from '../retention/segment-bytes.js';

const FIRST_CAPACITY = 64;
/** This slot holds no entry. It closes the circular list of rows, and ends the list of free slots. */
const HEAD = 0;

/** A key with one character per UTF-8 byte. `<` orders these like `compareKeys`, and is faster. */
export type SortKey = string & { readonly isSortKey: true };

export function sortKeyOf(key: string): SortKey {
  return (Buffer.byteLength(key) === key.length ? key : Buffer.from(key).toString('latin1')) as SortKey;
}

const NO_KEY = sortKeyOf('');

/**
 * What memory holds of each entry, in one column per field. The rows are linked in the order of their records, so
 * compaction finds the live entries of the oldest segment without a scan.
 */
export class EntryRows {
  readonly key: SortKey[] = [NO_KEY];
  version: Float64Array = new Float64Array(FIRST_CAPACITY);
  /** NaN if the entry has no due time. */
  dueAtMs: Float64Array = new Float64Array(FIRST_CAPACITY);
  location: Float64Array = new Float64Array(FIRST_CAPACITY);
  recordBytes: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  #older: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  /** In a free slot: the next free one. */
  #newer: Uint32Array = new Uint32Array(FIRST_CAPACITY);
  #firstFree = HEAD;
  readonly #liveBytes: SegmentBytes;

  constructor(liveBytes: SegmentBytes) {
    this.#liveBytes = liveBytes;
  }

  /** The slot whose record comes first in the log, if that is before `location`. */
  oldestBefore(location: number): number | undefined {
    const slot = this.#newer[HEAD]!;
    return slot !== HEAD && this.location[slot]! < location ? slot : undefined;
  }

  /** @param record must follow the records of all other rows */
  add(key: string, record: RecordPlace): number {
    const slot = this.#allocate();
    this.key[slot] = sortKeyOf(key);
    this.#link(slot, record);
    return slot;
  }

  /** @param record must follow the records of all other rows */
  relocate(slot: number, record: RecordPlace): void {
    this.#unlink(slot);
    this.#link(slot, record);
  }

  remove(slot: number): void {
    this.#unlink(slot);
    this.key[slot] = NO_KEY;
    this.#newer[slot] = this.#firstFree;
    this.#firstFree = slot;
  }

  #link(slot: number, { location, recordBytes }: RecordPlace): void {
    const newest = this.#older[HEAD]!;
    this.#older[slot] = newest;
    this.#newer[slot] = HEAD;
    this.#newer[newest] = slot;
    this.#older[HEAD] = slot;
    this.location[slot] = location;
    this.recordBytes[slot] = recordBytes;
    this.#liveBytes.add(location, recordBytes);
  }

  #unlink(slot: number): void {
    this.#newer[this.#older[slot]!] = this.#newer[slot]!;
    this.#older[this.#newer[slot]!] = this.#older[slot]!;
    this.#liveBytes.remove(this.location[slot]!, this.recordBytes[slot]!);
  }

  #allocate(): number {
    const free = this.#firstFree;
    if (free !== HEAD) {
      this.#firstFree = this.#newer[free]!;
      return free;
    }
    if (this.key.length === this.version.length) this.#grow(grownCapacity(this.key.length));
    return this.key.length;
  }

  #grow(capacity: number): void {
    this.version = grownDoubles(this.version, capacity);
    this.dueAtMs = grownDoubles(this.dueAtMs, capacity);
    this.location = grownDoubles(this.location, capacity);
    this.recordBytes = grownWords(this.recordBytes, capacity);
    this.#older = grownWords(this.#older, capacity);
    this.#newer = grownWords(this.#newer, capacity);
  }
}
