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

const BLOCK_BITS = 10;
const BLOCK_ROWS = 1 << BLOCK_BITS;
const DOUBLE = { order: 0, atMs: 1, location: 2, count: 3 } as const;
const WORD = { hash: 0, recordBytes: 1, offset: 2, bytes: 3, count: 4 } as const;

class RowBlock {
  readonly doubles = new Float64Array(BLOCK_ROWS * DOUBLE.count);
  readonly words = new Int32Array(BLOCK_ROWS * WORD.count);
  /** No row in this block has a lower location. */
  locationMin = Number.POSITIVE_INFINITY;
}

export function newRow(): RequestRow {
  return { hash: 0, order: 0, atMs: 0, location: 0, recordBytes: 0, offset: 0, bytes: 0 };
}

/**
 * A queue of 40-byte rows, numbered from `first` to `end`. A row keeps its number. Memory is allocated and released in
 * blocks, so growth copies nothing and an empty queue holds at most one block.
 */
export class RequestRows {
  readonly #blocks: RowBlock[] = [];
  /** The number of the first row of the first block. */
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
    if (this.#end - this.#base === this.#blocks.length * BLOCK_ROWS) this.#blocks.push(new RowBlock());
    this.write(this.#end, fields);
    return this.#end++;
  }

  shift(): void {
    if (++this.#first - this.#base < BLOCK_ROWS) return;
    this.#blocks.shift();
    this.#base = this.#first;
  }

  /** Fills and returns `into`. */
  read(row: number, into: RequestRow): RequestRow {
    const index = row - this.#base;
    const { doubles, words } = this.#blocks[index >> BLOCK_BITS]!;
    const double = (index & (BLOCK_ROWS - 1)) * DOUBLE.count;
    const word = (index & (BLOCK_ROWS - 1)) * WORD.count;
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
    const block = this.#blocks[index >> BLOCK_BITS]!;
    const { doubles, words } = block;
    const double = (index & (BLOCK_ROWS - 1)) * DOUBLE.count;
    const word = (index & (BLOCK_ROWS - 1)) * WORD.count;
    doubles[double + DOUBLE.order] = fields.order;
    doubles[double + DOUBLE.atMs] = fields.atMs;
    doubles[double + DOUBLE.location] = fields.location;
    words[word + WORD.hash] = fields.hash;
    words[word + WORD.recordBytes] = fields.recordBytes;
    words[word + WORD.offset] = fields.offset;
    words[word + WORD.bytes] = fields.bytes;
    if (fields.location < block.locationMin) block.locationMin = fields.location;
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
      const arrays = this.#blocks.map((block) => block[kind]);
      for (let field = 0; field < fields; field++) {
        for (let index = 0; index < sources.length; index++) {
          const from = skipped + sources[index]!;
          scratch[index] = arrays[from >> BLOCK_BITS]![(from & (BLOCK_ROWS - 1)) * fields + field]!;
        }
        for (let index = 0, to = skipped; index < sources.length; index++, to++) {
          arrays[to >> BLOCK_BITS]![(to & (BLOCK_ROWS - 1)) * fields + field] = scratch[index]!;
        }
      }
    }
    for (const [index, block] of this.#blocks.entries()) {
      block.locationMin = lowestLocation(block, Math.min(BLOCK_ROWS, this.#end - this.#base - index * BLOCK_ROWS));
    }
  }

  /**
   * Returns the first row from `from` on that is not deleted and whose location is below `locationEnd`, or `end`. Skips
   * blocks without such a row, so that compacting a segment does not read every row.
   */
  nextBelow(locationEnd: number, from: number): number {
    const end = this.#end - this.#base;
    let index = Math.max(from, this.#first) - this.#base;
    while (index < end) {
      const block = this.#blocks[index >> BLOCK_BITS]!;
      const start = index & ~(BLOCK_ROWS - 1);
      if (block.locationMin < locationEnd) {
        const rows = Math.min(BLOCK_ROWS, end - start);
        for (let at = index - start; at < rows; at++)
          if (locationAt(block, at) < locationEnd) return this.#base + start + at;
        block.locationMin = lowestLocation(block, rows);
      }
      index = start + BLOCK_ROWS;
    }
    return this.#end;
  }
}

function lowestLocation(block: RowBlock, rows: number): number {
  let lowest = Number.POSITIVE_INFINITY;
  for (let at = 0; at < rows; at++) lowest = Math.min(lowest, locationAt(block, at));
  return lowest;
}

/** Infinity for a deleted row. */
function locationAt({ doubles, words }: RowBlock, at: number): number {
  const isDeleted = words[at * WORD.count + WORD.bytes] === 0;
  return isDeleted ? Number.POSITIVE_INFINITY : doubles[at * DOUBLE.count + DOUBLE.location]!;
}
