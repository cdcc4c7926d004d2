import type { Payload } from '@holdfast/contract';
import { invariant } from '../../runtime/invariant.js';
import type { PayloadColumn } from '../engine/engine-calls.js';
import { Uint32Column } from './number-columns.js';

/** Entry kinds. */
const TEXT = 0;
const BYTES = 1;
const NONE = 2;

const NO_BYTES = new Uint8Array(0);
const INITIAL_BYTES = 4096;
/**
 * Smaller buffers are copied instead of transferred, or a message of many small calls would transfer as many buffers.
 */
const MOVED_BYTES_MIN = 4096;

/** Collects payloads. Binary payloads are copied when added, so the caller may reuse its buffer immediately. */
export class PayloadColumnWriter {
  #texts: string[] = [];
  readonly #lengths = new Uint32Column();
  readonly #kinds = new Uint32Column();
  #bytes = NO_BYTES;
  #bytesUsed = 0;
  #textOnly = true;

  get count(): number {
    return this.#lengths.count;
  }

  add(payload: Payload | undefined): void {
    if (typeof payload === 'string') {
      this.#texts.push(payload);
      this.#addEntry(TEXT, payload.length);
    } else if (payload === undefined) {
      this.#texts.push('');
      this.#addEntry(NONE, 0);
      this.#textOnly = false;
    } else {
      const { length } = payload;
      this.#reserve(length);
      // Copy first: this throws for a detached buffer or a wrong length, and the column must then be unchanged.
      this.#bytes.set(payload, this.#bytesUsed);
      this.#bytesUsed += length;
      this.#texts.push('');
      this.#addEntry(BYTES, length);
      this.#textOnly = false;
    }
  }

  /** Discards the entries from `count` on. */
  truncate(count: number): void {
    for (let entry = count; entry < this.#lengths.count; entry++) {
      if (this.#kinds.at(entry) === BYTES) this.#bytesUsed -= this.#lengths.at(entry);
    }
    this.#texts.length = count;
    this.#lengths.truncate(count);
    this.#kinds.truncate(count);
  }

  /** Returns the column and resets the writer. */
  take(): PayloadColumn {
    const column: PayloadColumn = {
      text: this.#texts.join(''),
      lengths: this.#lengths.take(),
      ...(this.#textOnly ? {} : { kinds: new Uint8Array(this.#kinds.take()) }),
      ...(this.#bytesUsed === 0 ? {} : { bytes: this.#bytes.slice(0, this.#bytesUsed) }),
    };
    this.#kinds.truncate(0);
    this.#texts = [];
    this.#bytes = NO_BYTES;
    this.#bytesUsed = 0;
    this.#textOnly = true;
    return column;
  }

  #addEntry(kind: number, length: number): void {
    this.#kinds.push(kind);
    this.#lengths.push(length);
  }

  #reserve(more: number): void {
    const needed = this.#bytesUsed + more;
    if (needed <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(INITIAL_BYTES, this.#bytes.length * 2, needed));
    grown.set(this.#bytes.subarray(0, this.#bytesUsed));
    this.#bytes = grown;
  }
}

/** Reads the entries of a column in order. Binary payloads are views into the column's buffer. */
export class PayloadColumnReader {
  readonly #column: PayloadColumn;
  #entry = 0;
  #textAt = 0;
  #bytesAt = 0;

  constructor(column: PayloadColumn) {
    this.#column = column;
  }

  next(): Payload | undefined {
    const length = this.#column.lengths[this.#entry];
    invariant(length !== undefined, 'a payload column has an entry for each of its items');
    const kind = this.#column.kinds === undefined ? TEXT : this.#column.kinds[this.#entry];
    this.#entry++;
    if (kind === NONE) return undefined;
    return kind === TEXT ? this.#nextText(length) : this.#nextBytes(length);
  }

  /**
   * Like `next`, for columns without empty entries. A binary payload gets its own buffer, because keeping a view or
   * sending it to another thread would keep or copy the whole column.
   */
  nextOwned(): Payload {
    const payload = this.next();
    invariant(payload !== undefined, 'every job has a payload');
    if (typeof payload === 'string' || payload.length === payload.buffer.byteLength) return payload;
    return payload.slice();
  }

  #nextText(length: number): string {
    const start = this.#textAt;
    this.#textAt += length;
    return this.#column.text.slice(start, this.#textAt);
  }

  #nextBytes(length: number): Uint8Array {
    const start = this.#bytesAt;
    this.#bytesAt += length;
    return this.#column.bytes?.subarray(start, this.#bytesAt) ?? new Uint8Array(0);
  }
}

/** Returns the column's buffers that should be transferred with its message. */
export function buffersOf(column: PayloadColumn | undefined): readonly ArrayBuffer[] {
  return column?.bytes === undefined || column.bytes.length < MOVED_BYTES_MIN ? [] : [column.bytes.buffer];
}

/** Whether a column from another process has `count` entries, whose lengths add up to its text and its bytes. */
export function isConsistent({ text, lengths, kinds, bytes = NO_BYTES }: PayloadColumn, count: number): boolean {
  const hasKinds = kinds === undefined || (kinds instanceof Uint8Array && kinds.length === count);
  const hasLengths = lengths instanceof Uint32Array && lengths.length === count;
  if (typeof text !== 'string' || !(bytes instanceof Uint8Array) || !hasKinds || !hasLengths) return false;
  let textLeft = text.length;
  let bytesLeft = bytes.length;
  for (let entry = 0; entry < count; entry++) {
    const kind = kinds?.[entry] ?? TEXT;
    if (kind === TEXT) textLeft -= lengths[entry]!;
    else if (kind === BYTES) bytesLeft -= lengths[entry]!;
    else if (kind !== NONE) return false;
  }
  return textLeft === 0 && bytesLeft === 0;
}
