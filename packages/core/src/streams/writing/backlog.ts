import { STREAM_LIMITS } from '../storage/stream-records.js';

/** More than a stream can hold, so the values before these would be dropped as soon as they were stored. */
const KEPT_LENGTH = STREAM_LIMITS.jobBytesMax + 1.5 * STREAM_LIMITS.valueBytesMax;
const KEPT_VALUES = STREAM_LIMITS.valuesMax;

export interface Write<Owner, Value> {
  readonly kind: 'write';
  readonly owner: Owner;
  readonly value: Value;
}

/** Stands for values of one owner that a backlog has discarded. */
export interface Skip<Owner> {
  readonly kind: 'skip';
  readonly owner: Owner;
  count: number;
}

type Item<Owner, Value, Event> = Write<Owner, Value> | Skip<Owner> | Event;

/**
 * Values that wait to be stored or sent, and the events between them. Its memory is bounded during a burst or an
 * outage, because it only counts the oldest values.
 */
export class Backlog<Owner, Value, Event extends { readonly kind: string } = never> {
  readonly #lengthOf: (value: Value) => number;
  /** The skips and events that precede `#newer`. */
  #older: Item<Owner, Value, Event>[] = [];
  #newer: Item<Owner, Value, Event>[] = [];
  /** The skips after the last event in `#older`, by owner. */
  readonly #openSkips = new Map<string, Skip<Owner>>();
  #length = 0;
  #values = 0;

  constructor(lengthOf: (value: Value) => number) {
    this.#lengthOf = lengthOf;
  }

  get isEmpty(): boolean {
    return this.#newer.length === 0;
  }

  push(item: Item<Owner, Value, Event>): void {
    this.#newer.push(item);
    if (!this.#isWrite(item)) return;
    this.#length += this.#lengthOf(item.value);
    if (++this.#values > 2 * KEPT_VALUES || this.#length > 2 * KEPT_LENGTH) this.#shrink();
  }

  /** Removes and returns everything, oldest first. */
  take(): Item<Owner, Value, Event>[] {
    this.#shrink();
    const items = this.#older.concat(this.#newer);
    [this.#older, this.#newer, this.#length, this.#values] = [[], [], 0, 0];
    this.#openSkips.clear();
    return items;
  }

  #shrink(): void {
    let moved = 0;
    for (const item of this.#newer) {
      const length = this.#isWrite(item) ? this.#lengthOf(item.value) : 0;
      if (this.#values <= KEPT_VALUES && this.#length - length < KEPT_LENGTH) break;
      moved++;
      if (this.#isWrite(item)) this.#skip(item.owner, length);
      else {
        this.#older.push(item);
        this.#openSkips.clear();
      }
    }
    this.#newer.splice(0, moved);
  }

  #skip(owner: Owner, length: number): void {
    const skip = this.#openSkips.getOrInsert(JSON.stringify(owner), { kind: 'skip', owner, count: 0 });
    if (skip.count++ === 0) this.#older.push(skip);
    this.#length -= length;
    this.#values--;
  }

  #isWrite(item: Item<Owner, Value, Event>): item is Write<Owner, Value> {
    return item.kind === 'write';
  }
}
