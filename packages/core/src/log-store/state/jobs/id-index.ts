import { invariant } from '../../../runtime/invariant.js';
import { grownDoubles, grownWords } from '../collections/column-growth.js';
import { type NewRows, NONE } from './job-columns.js';
import { STATE_STRIDE } from './job-state.js';

const CHUNK_IDS = 256;
const FIRST_CHUNKS = 16;
/** Size of the chunk lookup cache. Must be a power of two. */
const RECENT = 16;

/** Called just before a job changes state or is deleted. */
export type LeavingListener = (id: number, slot: number, state: number) => void;

/**
 * Maps job ids to slots and iterates over them in id order. Ids are dense and increasing, so they are stored in chunks
 * of 256 with a count per state. Listing a few dead jobs among a million others skips the chunks that have none. A
 * chunk is freed with its last job. Uses about four bytes per job.
 */
export class IdIndex {
  #slots: Uint32Array = new Uint32Array(FIRST_CHUNKS * CHUNK_IDS);
  #counts: Uint16Array = new Uint16Array(FIRST_CHUNKS * STATE_STRIDE);
  #live: Uint16Array = new Uint16Array(FIRST_CHUNKS);
  #numbers: Float64Array = new Float64Array(FIRST_CHUNKS);
  #free: number[] = [];
  #used = 0;
  readonly #chunkOf = new Map<number, number>();
  /** The chunks in use, sorted by chunk number. */
  #order: Uint32Array = new Uint32Array(FIRST_CHUNKS);
  #orderLength = 0;
  /** Caches `#chunkOf`. Enqueues, claims and retention each tend to work in a different chunk. */
  readonly #recentNumbers = new Float64Array(RECENT).fill(Number.NaN);
  readonly #recentChunks = new Uint32Array(RECENT);
  #listeners: readonly LeavingListener[] = [];

  /** The number of chunks in use, which determines the cost of a full scan. */
  get chunks(): number {
    return this.#orderLength;
  }

  /** The slot of an id, or NONE. */
  find(id: number): number {
    const chunk = this.#chunk(Math.floor(id / CHUNK_IDS));
    return chunk === NONE ? NONE : this.#slots[placeOf(chunk, id)]!;
  }

  insert(id: number, slot: number, state: number): void {
    const chunk = this.#chunkFor(Math.floor(id / CHUNK_IDS));
    const place = placeOf(chunk, id);
    invariant(this.#slots[place] === NONE, 'an id is inserted once');
    this.#slots[place] = slot;
    this.#live[chunk]!++;
    this.#counts[chunk * STATE_STRIDE + state]!++;
  }

  /** The new ids must be higher than all existing ones. */
  insertRows(rows: NewRows): void {
    for (let from = 0; from < rows.count;) from = this.#insertAlike(rows, from);
  }

  /** Inserts the rows from `from` on that share a chunk and a state. @returns the index after the last one */
  #insertAlike({ count, id, slot, state }: NewRows, from: number): number {
    const number = Math.floor(id[from]! / CHUNK_IDS);
    const chunk = this.#chunkFor(number);
    const belowId = (number + 1) * CHUNK_IDS;
    const slots = this.#slots;
    const shared = state[from]!;
    let end = from;
    while (end < count && id[end]! < belowId && state[end] === shared) end++;
    const hasGaps = id[end - 1]! - id[from]! >= end - from;
    if (hasGaps) for (let index = from; index < end; index++) slots[placeOf(chunk, id[index]!)] = slot[index]!;
    else slots.set(slot.subarray(from, end), placeOf(chunk, id[from]!));
    this.#live[chunk]! += end - from;
    this.#counts[chunk * STATE_STRIDE + shared]! += end - from;
    return end;
  }

  /** Yields all slots in id order, one chunk at a time, with NONE for unused ids. Do not modify the index meanwhile. */
  *rising(): Iterable<Uint32Array> {
    for (let index = 0; index < this.#orderLength; index++) {
      const from = this.#order[index]! * CHUNK_IDS;
      yield this.#slots.subarray(from, from + CHUNK_IDS);
    }
  }

  remove(id: number, state: number): void {
    const number = Math.floor(id / CHUNK_IDS);
    const chunk = this.#chunk(number);
    invariant(chunk !== NONE, 'a removed id is known');
    if (this.#listeners.length > 0) this.#notify(id, state);
    this.#slots[placeOf(chunk, id)] = NONE;
    this.#counts[chunk * STATE_STRIDE + state]!--;
    if (--this.#live[chunk]! === 0) this.#freeChunk(number, chunk);
  }

  /** Updates the counts when a job changes state. */
  move(id: number, from: number, to: number): void {
    if (this.#listeners.length > 0) this.#notify(id, from);
    const row = this.#chunk(Math.floor(id / CHUNK_IDS)) * STATE_STRIDE;
    this.#counts[row + from]!--;
    this.#counts[row + to]!++;
  }

  /** @returns a function that removes the listener */
  watch(listener: LeavingListener): () => void {
    this.#listeners = [...this.#listeners, listener];
    return () => {
      this.#listeners = this.#listeners.filter((other) => other !== listener);
    };
  }

  /**
   * Visits slots in descending id order, starting below `belowId`, until `visit` returns false. With a `state`, chunks
   * that have no job in that state are skipped. In the other chunks every job is visited, whatever its state.
   */
  walkDown(belowId: number, state: number | undefined, visit: (slot: number) => boolean): void {
    const fromNumber = Math.floor((belowId - 1) / CHUNK_IDS);
    for (let index = this.#upperBound(fromNumber) - 1; index >= 0; index--) {
      const chunk = this.#order[index]!;
      if (state !== undefined && this.#counts[chunk * STATE_STRIDE + state] === 0) continue;
      const inFirst = this.#numbers[chunk] === fromNumber;
      const top = inFirst ? (belowId - 1) % CHUNK_IDS : CHUNK_IDS - 1;
      for (let place = chunk * CHUNK_IDS + top; place >= chunk * CHUNK_IDS; place--) {
        const slot = this.#slots[place]!;
        if (slot !== NONE && !visit(slot)) return;
      }
    }
  }

  #notify(id: number, state: number): void {
    const slot = this.find(id);
    for (const listener of this.#listeners) listener(id, slot, state);
  }

  #chunk(number: number): number {
    const at = number & (RECENT - 1);
    if (this.#recentNumbers[at] !== number) {
      this.#recentNumbers[at] = number;
      this.#recentChunks[at] = this.#chunkOf.get(number) ?? NONE;
    }
    return this.#recentChunks[at]!;
  }

  #chunkFor(number: number): number {
    const chunk = this.#chunk(number);
    return chunk === NONE ? this.#addChunk(number) : chunk;
  }

  #forgetRecent(number: number): void {
    this.#recentNumbers[number & (RECENT - 1)] = Number.NaN;
  }

  #addChunk(number: number): number {
    const chunk = this.#free.pop() ?? this.#newChunk();
    this.#slots.fill(NONE, chunk * CHUNK_IDS, (chunk + 1) * CHUNK_IDS);
    this.#numbers[chunk] = number;
    this.#chunkOf.set(number, chunk);
    this.#forgetRecent(number);
    const index = this.#upperBound(number);
    this.#order.copyWithin(index + 1, index, this.#orderLength++);
    this.#order[index] = chunk;
    return chunk;
  }

  #freeChunk(number: number, chunk: number): void {
    const index = this.#upperBound(number) - 1;
    invariant(this.#order[index] === chunk, 'a freed chunk is in the sorted list');
    this.#order.copyWithin(index, index + 1, this.#orderLength--);
    this.#chunkOf.delete(number);
    this.#free.push(chunk);
    this.#forgetRecent(number);
  }

  #newChunk(): number {
    if (this.#used === this.#numbers.length) this.#grow();
    return this.#used++;
  }

  #grow(): void {
    const chunks = this.#numbers.length * 2;
    this.#slots = grownWords(this.#slots, chunks * CHUNK_IDS);
    this.#order = grownWords(this.#order, chunks);
    this.#numbers = grownDoubles(this.#numbers, chunks);
    const counts = new Uint16Array(chunks * STATE_STRIDE);
    counts.set(this.#counts);
    this.#counts = counts;
    const live = new Uint16Array(chunks);
    live.set(this.#live);
    this.#live = live;
  }

  /** Counts the chunks numbered at most `number`. Checks the end first, where new chunks go. */
  #upperBound(number: number): number {
    let low = 0;
    let high = this.#orderLength;
    if (high > 0 && this.#numbers[this.#order[high - 1]!]! <= number) return high;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#numbers[this.#order[middle]!]! <= number) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** The mask also works for ids beyond 32 bits, whereas `%` on a double calls into the C library. */
function placeOf(chunk: number, id: number): number {
  return chunk * CHUNK_IDS + (id & (CHUNK_IDS - 1));
}
