/** The fields of a row. `location` and `recordBytes` describe the record that holds the request. */
export interface RequestRow {
  /** The hash of the request id, as a signed 32-bit integer. */
  hash: number;
  order: number;
  atMs: number;
  location: number;
  recordBytes: number;
  /** The offset of the request in the record's body. */
  offset: number;
  /** The size of the request; 0 once it is deleted. */
  bytes: number;
}

const CHUNK_BITS = 10;
const CHUNK_ROWS = 1 << CHUNK_BITS;
const DOUBLE = { order: 0, atMs: 1, location: 2, count: 3 } as const;
const WORD = { hash: 0, recordBytes: 1, offset: 2, bytes: 3, count: 4 } as const;

class Chunk {
  readonly doubles = new Float64Array(CHUNK_ROWS * DOUBLE.count);
  readonly words = new Int32Array(CHUNK_ROWS * WORD.count);
  /** No row in this chunk has a lower location. */
  locationMin = Number.POSITIVE_INFINITY;
}

export function newRow(): RequestRow {
  return { hash: 0, order: 0, atMs: 0, location: 0, recordBytes: 0, offset: 0, bytes: 0 };
}

/**
 * A queue of 40-byte rows, numbered from `first` to `end`. A row keeps its number. Memory is allocated and released in
 * chunks, so growth copies nothing and an empty queue holds at most one chunk.
 */
export class RequestRows {
  readonly #chunks: Chunk[] = [];
  /** The number of the first row of the first chunk. */
  #base: number;
  #first: number;
  #end: number;

  constructor(first = 0) {
    this.#base = first;
    this.#first = first;
    this.#end = first;
  }

  get first(): number {
    return this.#first;
  }

  get end(): number {
    return this.#end;
  }

  get length(): number {
    return this.#end - this.#first;
  }

  /** @returns the number of the new row */
  push(fields: RequestRow): number {
    if (this.#end - this.#base === this.#chunks.length * CHUNK_ROWS) this.#chunks.push(new Chunk());
    this.write(this.#end, fields);
    return this.#end++;
  }

  shift(): void {
    if (++this.#first - this.#base < CHUNK_ROWS) return;
    this.#chunks.shift();
    this.#base = this.#first;
  }

  /** Fills and returns `into`. */
  read(row: number, into: RequestRow): RequestRow {
    const index = row - this.#base;
    const { doubles, words } = this.#chunks[index >> CHUNK_BITS]!;
    const double = (index & (CHUNK_ROWS - 1)) * DOUBLE.count;
    const word = (index & (CHUNK_ROWS - 1)) * WORD.count;
    into.order = doubles[double + DOUBLE.order]!;
    into.atMs = doubles[double + DOUBLE.atMs]!;
    into.location = doubles[double + DOUBLE.location]!;
    into.hash = words[word + WORD.hash]!;
    into.recordBytes = words[word + WORD.recordBytes]!;
    into.offset = words[word + WORD.offset]!;
    into.bytes = words[word + WORD.bytes]!;
    return into;
  }

  write(row: number, fields: RequestRow): void {
    const index = row - this.#base;
    const chunk = this.#chunks[index >> CHUNK_BITS]!;
    const { doubles, words } = chunk;
    const double = (index & (CHUNK_ROWS - 1)) * DOUBLE.count;
    const word = (index & (CHUNK_ROWS - 1)) * WORD.count;
    doubles[double + DOUBLE.order] = fields.order;
    doubles[double + DOUBLE.atMs] = fields.atMs;
    doubles[double + DOUBLE.location] = fields.location;
    words[word + WORD.hash] = fields.hash;
    words[word + WORD.recordBytes] = fields.recordBytes;
    words[word + WORD.offset] = fields.offset;
    words[word + WORD.bytes] = fields.bytes;
    if (fields.location < chunk.locationMin) chunk.locationMin = fields.location;
  }

  /**
   * Moves the row at index `sources[index]` to `index`, counting from `first`. Copies one field at a time through
   * `scratch`, because following the permutation's cycles would miss the cache at every row.
   */
  permute(sources: Int32Array, scratch: Float64Array): void {
    const skipped = this.#first - this.#base;
    for (const [kind, fields] of [
      ['doubles', DOUBLE.count],
      ['words', WORD.count],
    ] as const) {
      const arrays = this.#chunks.map((chunk) => chunk[kind]);
      for (let field = 0; field < fields; field++) {
        for (let index = 0; index < sources.length; index++) {
          const from = skipped + sources[index]!;
          scratch[index] = arrays[from >> CHUNK_BITS]![(from & (CHUNK_ROWS - 1)) * fields + field]!;
        }
        for (let index = 0, to = skipped; index < sources.length; index++, to++) {
          arrays[to >> CHUNK_BITS]![(to & (CHUNK_ROWS - 1)) * fields + field] = scratch[index]!;
        }
      }
    }
    for (const [index, chunk] of this.#chunks.entries()) {
      chunk.locationMin = lowestLocation(chunk, Math.min(CHUNK_ROWS, this.#end - this.#base - index * CHUNK_ROWS));
    }
  }

  /**
   * Returns the first row from `from` on that is not deleted and whose location is below `locationEnd`, or `end`. Skips
   * chunks without such a row, so that compacting a segment does not read every row.
   */
  nextBelow(locationEnd: number, from: number): number {
    const end = this.#end - this.#base;
    let index = Math.max(from, this.#first) - this.#base;
    while (index < end) {
      const chunk = this.#chunks[index >> CHUNK_BITS]!;
      const start = index & ~(CHUNK_ROWS - 1);
      if (chunk.locationMin < locationEnd) {
        const rows = Math.min(CHUNK_ROWS, end - start);
        for (let at = index - start; at < rows; at++)
          if (locationAt(chunk, at) < locationEnd) return this.#base + start + at;
        chunk.locationMin = lowestLocation(chunk, rows);
      }
      index = start + CHUNK_ROWS;
    }
    return this.#end;
  }
}

function lowestLocation(chunk: Chunk, rows: number): number {
  let lowest = Number.POSITIVE_INFINITY;
  for (let at = 0; at < rows; at++) lowest = Math.min(lowest, locationAt(chunk, at));
  return lowest;
}

/** Infinity for a deleted row. */
function locationAt({ doubles, words }: Chunk, at: number): number {
  const isDeleted = words[at * WORD.count + WORD.bytes] === 0;
  return isDeleted ? Number.POSITIVE_INFINITY : doubles[at * DOUBLE.count + DOUBLE.location]!;
}
