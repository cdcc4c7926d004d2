/**
 * A collection of JSON records that expire some time after their last write. The writer chooses a record's key, which
 * makes creating it idempotent. The collection assigns its id.
 */
export interface Records<Value> {
  get(id: string): Promise<Value | undefined>;

  /** Stores the value, unless a record with this key exists. */
  create(key: string, value: Value): Promise<CreatedRecord<Value>>;

  /** Replaces the record with this key, which keeps its id and its place in the list, or creates it. */
  put(key: string, value: Value): Promise<void>;

  /**
   * Lists the records in reverse order of creation.
   * @param batch how many records the caller expects to take
   * @param after the `position` of a record, to list only the older ones
   * @throws CursorInvalidError
   */
  newestFirst(batch: number, after?: string): AsyncIterable<ListedRecord<Value>>;

  /** Deletes all but the newest `count` records. @returns how many remain */
  trim(count: number): Promise<number>;
}

export interface StoredRecord<Value> {
  readonly id: string;
  readonly value: Value;
}

export interface CreatedRecord<Value> extends StoredRecord<Value> {
  /** `false` if this is the record that already had the key. */
  readonly isNew: boolean;
}

export interface ListedRecord<Value> extends StoredRecord<Value> {
  readonly position: string;
}

/** For each collection, the position of the last record that was taken from it. */
export type Positions = readonly (string | undefined)[];

/**
 * Takes the newest `limit` records of several collections, each in its own order. Ties go to the earlier collection.
 * @returns with `next` if further records follow
 */
export async function newestOf<Value>(
  collections: readonly Records<Value>[],
  createdAtMs: (value: Value) => number,
  limit: number,
  after: Positions = [],
): Promise<{ records: StoredRecord<Value>[]; next?: Positions }> {
  const sources = await Promise.all(
    collections.map(async (collection, index) => {
      const position = after[index];
      const rest = collection.newestFirst(limit + 1, position)[Symbol.asyncIterator]();
      return { position, rest, head: await nextOf(rest) };
    }),
  );
  const timeOf = (head: StoredRecord<Value> | undefined) => (head === undefined ? -1 : createdAtMs(head.value));
  const records: StoredRecord<Value>[] = [];
  for (;;) {
    const source = sources.reduce((best, other) => (timeOf(other.head) > timeOf(best.head) ? other : best));
    if (source.head === undefined) return { records };
    if (records.length === limit) return { records, next: sources.map(({ position }) => position) };
    records.push(source.head);
    source.position = source.head.position;
    source.head = await nextOf(source.rest);
  }
}

async function nextOf<Item>(iterator: AsyncIterator<Item>): Promise<Item | undefined> {
  const next = await iterator.next();
  return next.done ? undefined : next.value;
}
