import { grownBytes, grownCapacity } from '../collections/column-growth.js';
import type { RecordBody } from '../records/record-body.js';

/** Each body is preceded by its location (f64) and length (u32). */
const HEAD_BYTES = 12;

/** An append-only buffer of copied record bodies. */
class Copies {
  count = 0;
  #buffer: Uint8Array = new Uint8Array(0);
  #view: DataView = new DataView(this.#buffer.buffer);
  #end = 0;

  add({ view, offset, bodyBytes }: RecordBody, location: number): void {
    const from = this.#end + HEAD_BYTES;
    this.#end = from + bodyBytes;
    if (this.#end > this.#buffer.length) this.#grow();
    const into = this.#view;
    into.setFloat64(from - HEAD_BYTES, location, true);
    into.setUint32(from - 4, bodyBytes, true);
    // Bodies are short, so a loop is faster than a native copy.
    let at = 0;
    for (; at + 4 <= bodyBytes; at += 4) into.setInt32(from + at, view.getInt32(offset + at, true), true);
    for (; at < bodyBytes; at++) into.setUint8(from + at, view.getUint8(offset + at));
    this.count++;
  }

  visit(skipped: number, visit: (body: RecordBody, location: number) => void): void {
    const view = this.#view;
    for (let index = 0, at = 0; index < this.count; index++) {
      const offset = at + HEAD_BYTES;
      const bodyBytes = view.getUint32(offset - 4, true);
      if (index >= skipped) visit({ buffer: this.#buffer, view, offset, bodyBytes }, view.getFloat64(at, true));
      at = offset + bodyBytes;
    }
  }

  /** Keeps the allocated memory. */
  clear(): void {
    this.count = 0;
    this.#end = 0;
  }

  #grow(): void {
    const buffer = grownBytes(this.#buffer, grownCapacity(this.#end));
    this.#buffer = buffer;
    this.#view = new DataView(buffer.buffer, buffer.byteOffset, buffer.length);
  }
}

/** Keeps the last `kept` of a long stream of short records, without decoding them. Stores at most twice that many. */
export class LastRecords {
  readonly #kept: number;
  #older = new Copies();
  #younger = new Copies();

  constructor(kept: number) {
    this.#kept = kept;
  }

  add(body: RecordBody, location: number): void {
    if (this.#younger.count >= this.#kept) {
      [this.#older, this.#younger] = [this.#younger, this.#older];
      this.#younger.clear();
    }
    this.#younger.add(body, location);
  }

  /** Visits the records oldest first. */
  visit(visit: (body: RecordBody, location: number) => void): void {
    this.#older.visit(this.#younger.count, visit);
    this.#younger.visit(0, visit);
  }
}
