import { randomBytes } from 'node:crypto';
import {
  CursorInvalidError,
  type EntriesByPrefix,
  type Entry,
  type EntryWrite,
  type JobStore,
} from '@holdfast/contract';
import { expireEntries } from '@holdfast/contract/internal';
import type { CreatedRecord, ListedRecord, Records } from './records.js';

/** `record/<id>` holds a record's key and value, and is due when the record expires. */
const RECORD = 'record/';
/** `key/<key>` holds the id of the record with that key. */
const KEY = 'key/';
/** `unfinished/<id>` exists while `isUnfinished` is true of the record. */
const UNFINISHED = 'unfinished/';

/** An id is a time, so that ids sort by creation, and a random part. Both are hexadecimal. */
const TIME_DIGITS = 12;
const ID = /^[0-9a-f]{20}$/;
/** Deleting a record takes three of the 1,000 writes of a commit. */
const BATCH = 300;

export interface EntryRecordsOptions<Value> {
  readonly namespace: string;
  readonly retentionMs: number;
  /** Selects the records that `unfinishedIds` lists. */
  readonly isUnfinished?: (value: Value) => boolean;
}

interface Contents<Value> {
  readonly key: string;
  readonly value: Value;
}

/**
 * Keeps records in the entries of one namespace. Reading never writes: an expired record is hidden until the next
 * `create` deletes it.
 */
export class EntryRecords<Value> implements Records<Value> {
  readonly #store: JobStore;
  readonly #namespace: string;
  readonly #options: EntryRecordsOptions<Value>;

  constructor(store: JobStore, options: EntryRecordsOptions<Value>) {
    this.#store = store;
    this.#namespace = options.namespace;
    this.#options = options;
  }

  async get(id: string): Promise<Value | undefined> {
    if (!ID.test(id)) return undefined;
    const { entry, nowMs } = await this.#read(RECORD + id);
    return entry === undefined || isExpired(entry, nowMs) ? undefined : contents<Value>(entry).value;
  }

  async has(key: string): Promise<boolean> {
    return (await this.#read(KEY + key)).entry !== undefined;
  }

  async create(key: string, value: Value): Promise<CreatedRecord<Value>> {
    await this.#deleteExpired();
    return this.update(key, (current) => (current === undefined ? value : undefined));
  }

  async put(key: string, value: Value): Promise<void> {
    await this.update(key, () => value);
  }

  /**
   * Changes or creates a record atomically.
   * @param change returns the new value, or `undefined` to keep an existing one. It is called again after a conflict.
   */
  async update(key: string, change: (current: Value | undefined) => Value | undefined): Promise<CreatedRecord<Value>> {
    for (;;) {
      const { entry: index } = await this.#read(KEY + key);
      const id = index?.value ?? (await this.#newId());
      const { entry, nowMs } = await this.#read(RECORD + id);
      const current = entry === undefined ? undefined : contents<Value>(entry).value;
      const value = change(current);
      if (value === undefined) return { id, value: current as Value, isNew: false };
      const { retentionMs, isUnfinished } = this.#options;
      const record = { value: JSON.stringify({ key, value }), dueAtMs: Math.floor(nowMs + retentionMs) };
      const isCommitted = await this.#commit([
        { key: RECORD + id, ...record, ifVersion: entry?.version ?? null },
        ...(entry === undefined ? [{ key: KEY + key, value: id, ifVersion: index?.version ?? null }] : []),
        ...(isUnfinished === undefined ? [] : [{ key: UNFINISHED + id, value: isUnfinished(value) ? id : null }]),
      ]);
      if (isCommitted) return { id, value, isNew: entry === undefined };
    }
  }

  /** A position is an id. */
  async *newestFirst(batch: number, after?: string): AsyncGenerator<ListedRecord<Value>> {
    if (after !== undefined && !ID.test(after)) throw new CursorInvalidError();
    const start = after === undefined ? {} : { after: RECORD + after };
    for await (const { entry, nowMs } of this.#scan({ prefix: RECORD, limit: batch, ...start })) {
      if (!isExpired(entry, nowMs))
        yield { id: idOf(entry), value: contents<Value>(entry).value, position: idOf(entry) };
    }
  }

  /** Newest first. */
  async unfinishedIds(): Promise<string[]> {
    const ids: string[] = [];
    for await (const { entry } of this.#scan({ prefix: UNFINISHED, limit: BATCH })) ids.push(entry.value);
    return ids;
  }

  async trim(count: number): Promise<number> {
    for (;;) {
      const oldest = { namespace: this.#namespace, prefix: RECORD, limit: BATCH, count: true };
      const { entries, total = 0 } = await this.#store.entries(oldest);
      if (total <= count) return total;
      await this.#delete(entries.slice(0, total - count));
    }
  }

  /** Sorts after every existing id, even within one millisecond or after the store's clock was set back. */
  async #newId(): Promise<string> {
    const query = { namespace: this.#namespace, prefix: RECORD, limit: 1, descending: true };
    const { entries, nowMs } = await this.#store.entries(query);
    const newestMs = entries[0] === undefined ? 0 : Number.parseInt(idOf(entries[0]).slice(0, TIME_DIGITS), 16);
    const timeMs = Math.max(Math.floor(nowMs), newestMs + 1);
    return timeMs.toString(16).padStart(TIME_DIGITS, '0') + randomBytes(4).toString('hex');
  }

  #deleteExpired(): Promise<void> {
    return expireEntries(this.#store, this.#namespace, { limit: BATCH, essential: true, companionsOf });
  }

  /** Deletes nothing if one of the records has changed since it was read. */
  async #delete(records: readonly Entry[]): Promise<void> {
    await this.#commit(
      records.flatMap((entry) => [
        { key: entry.key, value: null, ifVersion: entry.version },
        ...companionsOf(entry).map((key) => ({ key, value: null })),
      ]),
    );
  }

  async #read(key: string): Promise<{ entry: Entry | undefined; nowMs: number }> {
    const { entries, nowMs } = await this.#store.entries({ namespace: this.#namespace, keys: [key] });
    return { entry: entries[0], nowMs };
  }

  /** Reads all pages of a query, in descending order. Its limit applies to the first page. */
  async *#scan(query: Omit<EntriesByPrefix, 'namespace'>): AsyncGenerator<{ entry: Entry; nowMs: number }> {
    for (let next = { ...query, namespace: this.#namespace, descending: true }; ;) {
      const { entries, more, nowMs } = await this.#store.entries(next);
      for (const entry of entries) yield { entry, nowMs };
      const last = entries.at(-1);
      if (!more || last === undefined) return;
      next = { ...next, after: last.key, limit: BATCH };
    }
  }

  /** Every write here belongs to an operator action, which a full disk must not prevent. */
  async #commit(changes: readonly Omit<EntryWrite, 'namespace'>[]): Promise<boolean> {
    const writes = changes.map((change) => ({ namespace: this.#namespace, ...change }));
    return (await this.#store.commit({ writes, essential: true })).outcome === 'committed';
  }
}

function idOf({ key }: Entry): string {
  return key.slice(RECORD.length);
}

function companionsOf(record: Entry): string[] {
  return [KEY + contents(record).key, UNFINISHED + idOf(record)];
}

function isExpired({ dueAtMs }: Entry, nowMs: number): boolean {
  return dueAtMs !== undefined && dueAtMs <= nowMs;
}

function contents<Value>({ value }: Entry): Contents<Value> {
  return JSON.parse(value) as Contents<Value>;
}
