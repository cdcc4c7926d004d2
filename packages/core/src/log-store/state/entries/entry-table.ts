import { compareKeys } from '@holdfast/contract/internal';
import { DELETED, type EntryHead } from '../records/entry-record.js';
import type { RecordPlace } from '../records/forgotten-record.js';
import type { SegmentBytes } from '../retention/segment-bytes.js';
import { EntryRows } from './entry-rows.js';
import { NamespaceIndex } from './namespace-index.js';

/** The index of all entries. Their values and job ids stay on disk. The engine and replay both change it by `apply`. */
export class EntryTable {
  readonly rows: EntryRows;
  /** A namespace exists only while it has entries. */
  readonly #namespaces = new Map<string, NamespaceIndex>();

  constructor(liveBytes: SegmentBytes) {
    this.rows = new EntryRows(liveBytes);
  }

  count(): number {
    return [...this.#namespaces.values()].reduce((count, index) => count + index.countWithPrefix(''), 0);
  }

  /** The slots of all entries, ordered by namespace and key. */
  *slots(): Generator<number, void> {
    const namespaces = [...this.#namespaces].sort(([one], [other]) => compareKeys(one, other));
    for (const [, index] of namespaces) yield* index.withPrefix({ prefix: '' });
  }

  namespace(name: string): NamespaceIndex | undefined {
    return this.#namespaces.get(name);
  }

  /** `undefined` if the entry does not exist. */
  versionOf(namespace: string, key: string): number | undefined {
    const slot = this.#namespaces.get(namespace)?.find(key);
    return slot === undefined ? undefined : this.rows.version[slot];
  }

  /** Applies ENTRY. */
  apply(entry: EntryHead, record: RecordPlace): void {
    if (entry.version === DELETED) this.#delete(entry);
    else this.#put(entry, record);
  }

  #put({ namespace, key, version, dueAtMs }: EntryHead, record: RecordPlace): void {
    const index = this.#namespaces.get(namespace) ?? new NamespaceIndex(this.rows);
    if (index.isEmpty) this.#namespaces.set(namespace, index);
    let slot = index.find(key);
    if (slot === undefined) {
      slot = this.rows.add(key, record);
      index.add(slot);
    } else {
      index.recordBytes -= this.rows.recordBytes[slot]!;
      this.rows.relocate(slot, record);
    }
    index.recordBytes += record.recordBytes;
    this.rows.version[slot] = version;
    index.setDueTime(slot, dueAtMs);
  }

  /** The entry is unknown if compaction has deleted the segment that held it. */
  #delete({ namespace, key }: EntryHead): void {
    const index = this.#namespaces.get(namespace);
    const slot = index?.find(key);
    if (index === undefined || slot === undefined) return;
    index.remove(slot);
    index.recordBytes -= this.rows.recordBytes[slot]!;
    this.rows.remove(slot);
    if (index.isEmpty) this.#namespaces.delete(namespace);
  }
}
