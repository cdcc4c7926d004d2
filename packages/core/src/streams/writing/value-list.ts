import {
  type DroppedGroup,
  GAP,
  hasSameOwner,
  type Owner,
  STREAM_LIMITS,
  type StreamValue,
} from '../storage/stream-records.js';
import { storedBytes } from '../storage/value-parts.js';
import { DroppedValues, keyOf } from './dropped-values.js';

const { jobBytesMax, valuesMax } = STREAM_LIMITS;
const NOWHERE = Number.POSITIVE_INFINITY;

export interface ListedValue extends StreamValue {
  place: string | undefined;
  readonly bytes: number;
  /** How many values a backlog has discarded here, or 0. They are one gap unless the next commit drops them. */
  skipped: number;
  /** Where the last commit has stored it. */
  position: number;
  state: 'listed' | 'dropped' | 'removed';
  previous: ListedValue | undefined;
  next: ListedValue | undefined;
}

/** The values of a stream as a linked list, which knows how it differs from the last commit. */
export class ValueList {
  readonly dropped: DroppedValues;
  /** The number of stored values before `first` that are not in memory. It is 0 once a value has been dropped. */
  released = 0;
  first: ListedValue | undefined;
  /** The first stored position whose value has changed. */
  changedFrom = NOWHERE;
  /** The first stored position whose value has another owner. */
  movedFrom = NOWHERE;
  #last: ListedValue | undefined;
  /** These include the released values, but not the dropped ones. */
  #length = 0;
  #bytes = 0;
  #gaps = 0;
  #largest = 0;

  constructor(dropped: readonly DroppedGroup[]) {
    this.dropped = new DroppedValues(dropped);
  }

  get count(): number {
    return this.dropped.count + this.#length;
  }

  get gaps(): number {
    return this.dropped.gaps + this.#gaps;
  }

  get isOverLimit(): boolean {
    return this.#bytes > jobBytesMax + this.#largest || this.#length > valuesMax;
  }

  *[Symbol.iterator](): Generator<ListedValue> {
    for (let value = this.first; value !== undefined; value = value.next) yield value;
  }

  /** Appends a value that is stored already. */
  load(value: StreamValue): void {
    this.insert(value, undefined).position = this.count - 1;
  }

  /** @param before Without it, the value is appended. */
  insert(value: StreamValue, before: ListedValue | undefined): ListedValue {
    const listed = this.#link(value, before);
    this.changedFrom = Math.min(this.changedFrom, before?.position ?? NOWHERE);
    this.#largest = Math.max(this.#largest, listed.bytes);
    this.#measure(listed, 1);
    return listed;
  }

  remove(value: ListedValue): void {
    if (value.state === 'dropped') this.dropped.remove(value, 1);
    else if (value.state === 'listed') this.#unlink(value);
    else return;
    this.changedFrom = value.state === 'dropped' ? 0 : Math.min(this.changedFrom, value.position);
    value.state = 'removed';
  }

  removeStaleDropped(includes: (owner: Owner) => boolean): void {
    if (this.dropped.removeStale(includes)) this.changedFrom = 0;
  }

  /** Gives a value another place. Its position stays. */
  move(value: ListedValue, place: string): void {
    if (value.state !== 'listed' || value.place === place) return;
    value.place = place;
    this.movedFrom = Math.min(this.movedFrom, value.position);
  }

  /**
   * Drops the oldest values until the list is within its limits. It also drops the older half of the stored ones, so
   * that this is rare. The newer half stays for readers that are a few commits behind.
   */
  trim(): void {
    while (this.isOverLimit) {
      let [bytesKept, lengthKept] = [jobBytesMax / 2 + this.#largest, valuesMax / 2];
      for (let value = this.#last; value?.position === NOWHERE; value = value.previous) {
        bytesKept += value.bytes;
        lengthKept++;
      }
      while (this.isOverLimit || this.#bytes - this.first!.bytes >= bytesKept || this.#length > lengthKept)
        this.#dropFirst();
      [this.#bytes, this.#largest] = [0, 0];
      for (const { bytes } of this) {
        this.#bytes += bytes;
        this.#largest = Math.max(this.#largest, bytes);
      }
    }
  }

  /** Returns the values from a position on, which the caller must then store. */
  takeFrom(position: number): ListedValue[] {
    const values: ListedValue[] = [];
    for (let [value, end] = [this.#last!, this.count]; end > position; value = value.previous!) {
      value.position = --end;
      value.skipped = 0;
      values.push(value);
    }
    this.changedFrom = this.movedFrom = NOWHERE;
    return values.reverse();
  }

  /** Frees the memory of the stored values before a position. */
  release(position: number): void {
    for (; this.released < position; this.released++) this.first = this.first!.next;
    if (this.first === undefined) this.#last = undefined;
    else this.first.previous = undefined;
  }

  restore(released: readonly StreamValue[]): void {
    const { first } = this;
    for (const [position, value] of released.entries()) this.#link(value, first).position = position;
    this.released = 0;
  }

  #dropFirst(): void {
    const value = this.first!;
    this.#unlink(value);
    value.state = 'dropped';
    this.dropped.add(value, value.skipped || 1, value.skipped > 0 ? undefined : value.data);
  }

  #link({ step, place, data }: StreamValue, next: ListedValue | undefined): ListedValue {
    const previous = next === undefined ? this.#last : next.previous;
    const owner = { step, place };
    const bytes = storedBytes(data) + (hasSameOwner(owner, previous) ? 0 : Buffer.byteLength(`${keyOf(owner)},[],`));
    const value: ListedValue = {
      step,
      place,
      data,
      bytes,
      skipped: 0,
      position: NOWHERE,
      state: 'listed',
      previous,
      next,
    };
    this.#join(previous, value);
    this.#join(value, next);
    return value;
  }

  #unlink(value: ListedValue): void {
    this.#join(value.previous, value.next);
    this.#measure(value, -1);
    // A replay may still refer to this value, and must not keep all later ones in memory.
    value.previous = value.next = undefined;
  }

  #join(previous: ListedValue | undefined, next: ListedValue | undefined): void {
    if (previous === undefined) this.first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
  }

  #measure({ bytes, data }: ListedValue, change: 1 | -1): void {
    this.#length += change;
    this.#bytes += change * bytes;
    if (data === GAP) this.#gaps += change;
  }
}
