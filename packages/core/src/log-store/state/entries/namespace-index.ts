import type { EntriesByPrefix } from '@holdfast/contract';
import { type IsBefore, SortedSlots } from '../collections/sorted-slots.js';
import { type EntryRows, type SortKey, sortKeyOf } from './entry-rows.js';

/** The slots of one namespace's entries, ordered by key and by due time. */
export class NamespaceIndex {
  /** The total size of the entries' records. EntryTable maintains it. */
  recordBytes = 0;
  readonly #rows: EntryRows;
  readonly #byKey = new SortedSlots();
  /** Only the entries that have a due time. */
  readonly #byDueTime = new SortedSlots();

  constructor(rows: EntryRows) {
    this.#rows = rows;
  }

  get isEmpty(): boolean {
    return this.#byKey.isEmpty;
  }

  find(key: string): number | undefined {
    const wanted = sortKeyOf(key);
    const slot = this.#byKey.at(this.#atKey(wanted));
    return slot !== undefined && this.#rows.key[slot] === wanted ? slot : undefined;
  }

  /** Adds a row without a due time. */
  add(slot: number): void {
    this.#rows.dueAtMs[slot] = Number.NaN;
    this.#byKey.insert(this.#atKey(this.#rows.key[slot]!), slot);
  }

  remove(slot: number): void {
    this.setDueTime(slot, undefined);
    this.#byKey.remove(this.#atKey(this.#rows.key[slot]!));
  }

  setDueTime(slot: number, dueAtMs: number | undefined): void {
    const rows = this.#rows;
    if (rows.dueAtMs[slot] === dueAtMs) return;
    if (!Number.isNaN(rows.dueAtMs[slot])) this.#byDueTime.remove(this.#atDueTimeOf(slot));
    rows.dueAtMs[slot] = dueAtMs ?? Number.NaN;
    if (dueAtMs !== undefined) this.#byDueTime.insert(this.#atDueTimeOf(slot), slot);
  }

  *withPrefix(query: Omit<EntriesByPrefix, 'namespace' | 'limit'>): Generator<number, void> {
    const prefix = sortKeyOf(query.prefix);
    const after = query.after === undefined ? undefined : sortKeyOf(query.after);
    const { key } = this.#rows;
    const isBeforeStart = this.#atKey(prefix);
    const isBeforeEnd = this.#afterPrefix(prefix);
    const slots = query.descending
      ? this.#byKey.before((slot) => isBeforeEnd(slot) && (after === undefined || key[slot]! < after))
      : this.#byKey.from((slot) => isBeforeStart(slot) || (after !== undefined && key[slot]! <= after));
    for (const slot of slots) {
      if (!key[slot]!.startsWith(prefix)) return;
      yield slot;
    }
  }

  countWithPrefix(prefix: string): number {
    const start = sortKeyOf(prefix);
    return this.#byKey.countBefore(this.#afterPrefix(start)) - this.#byKey.countBefore(this.#atKey(start));
  }

  *dueAt(nowMs: number): Generator<number, void> {
    for (const slot of this.#byDueTime.from(() => false)) {
      if (this.#rows.dueAtMs[slot]! > nowMs) return;
      yield slot;
    }
  }

  /** The earliest due time that is later than `nowMs`. */
  nextDueAtMs(nowMs: number): number | undefined {
    const { dueAtMs } = this.#rows;
    const next = this.#byDueTime.at((slot) => dueAtMs[slot]! <= nowMs);
    return next === undefined ? undefined : dueAtMs[next];
  }

  #atKey(wanted: SortKey): IsBefore {
    const { key } = this.#rows;
    return (slot) => key[slot]! < wanted;
  }

  #afterPrefix(prefix: SortKey): IsBefore {
    const { key } = this.#rows;
    return (slot) => key[slot]!.startsWith(prefix) || key[slot]! < prefix;
  }

  #atDueTimeOf(wanted: number): IsBefore {
    const { key, dueAtMs } = this.#rows;
    const atMs = dueAtMs[wanted]!;
    return (slot) => (dueAtMs[slot] === atMs ? key[slot]! < key[wanted]! : dueAtMs[slot]! < atMs);
  }
}
