// Encodes the values in socket messages. JSON has no typed arrays or `undefined`, and the format of `v8.serialize` may
// differ between the Node versions of a rolling deployment.
//
// A value is a tag byte and its contents. Lengths and counts are u32. Both ends are on one machine, so typed arrays
// keep its byte order. Strings are WTF-8: UTF-8 that can also hold the lone surrogates that JSON allows.

import { ProtocolError } from './protocol-error.js';

const TAG = {
  undefined: 0,
  null: 1,
  false: 2,
  true: 3,
  number: 4,
  string: 5,
  array: 6,
  object: 7,
  uint8Array: 8,
  uint32Array: 9,
  float64Array: 10,
} as const;

const DEPTH_MAX = 32;
/** Bounds the memory of a decoded value. The largest valid call, an enqueue with tiny headers, has fewer values. */
const VALUES_MAX = 4_000_000;
const INITIAL_BYTES = 16 * 1024;
const LONE_SURROGATE = /(\p{Surrogate})/u;
/** Matches its three bytes in Latin-1. */
const ENCODED_SURROGATE = /(\xed[\xa0-\xbf][\x80-\xbf])/;

/** Appends encoded values to a buffer. */
export class ValueWriter {
  #buffer = Buffer.allocUnsafe(INITIAL_BYTES);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** @throws TypeError if the value contains anything but primitives, arrays, objects and the supported typed arrays */
  write(value: unknown): void {
    if (typeof value === 'string') {
      this.#tag(TAG.string);
      this.#text(value);
    } else if (typeof value === 'number') {
      this.#tag(TAG.number);
      const at = this.#reserve(8);
      this.#buffer.writeDoubleLE(value, at);
    } else if (typeof value === 'boolean') this.#tag(value ? TAG.true : TAG.false);
    else if (value === undefined) this.#tag(TAG.undefined);
    else if (value === null) this.#tag(TAG.null);
    else if (typeof value === 'object') this.#object(value);
    else throw new TypeError(`A ${typeof value} cannot be sent to another process.`);
  }

  /** Writes a value that is preceded by its length in bytes, and returns that length. */
  writeFrame(value: unknown): number {
    const at = this.#reserve(4);
    this.write(value);
    const bytes = this.#length - at - 4;
    this.#buffer.writeUInt32LE(bytes, at);
    return bytes;
  }

  /** Discards the bytes from `length` on. */
  truncate(length: number): void {
    this.#length = length;
  }

  /** Returns the bytes, which the caller may keep, and resets the writer. */
  take(): Buffer {
    const written = this.#buffer.subarray(0, this.#length);
    this.#length = 0;
    if (this.#buffer.length === INITIAL_BYTES) return Buffer.from(written);
    this.#buffer = Buffer.allocUnsafe(INITIAL_BYTES);
    return written;
  }

  #object(value: object): void {
    if (Array.isArray(value)) {
      this.#tag(TAG.array);
      this.#u32(value.length);
      for (const element of value) this.write(element);
    } else if (ArrayBuffer.isView(value)) {
      this.#tag(typedArrayTag(value));
      this.#u32(value.byteLength);
      const at = this.#reserve(value.byteLength);
      this.#buffer.set(new Uint8Array(value.buffer, value.byteOffset, value.byteLength), at);
    } else {
      const keys = Object.keys(value);
      this.#tag(TAG.object);
      this.#u32(keys.length);
      for (const key of keys) {
        this.#text(key);
        this.write(Reflect.get(value, key));
      }
    }
  }

  #text(text: string): void {
    const bytes = Buffer.byteLength(text);
    this.#u32(bytes);
    const at = this.#reserve(bytes);
    if (text.isWellFormed()) this.#buffer.write(text, at);
    else this.#buffer.set(encodeIllFormed(text), at);
  }

  #tag(tag: number): void {
    const at = this.#reserve(1);
    this.#buffer[at] = tag;
  }

  #u32(value: number): void {
    const at = this.#reserve(4);
    this.#buffer.writeUInt32LE(value, at);
  }

  /** May replace the buffer, so call it before reading that field. */
  #reserve(bytes: number): number {
    const at = this.#length;
    this.#length += bytes;
    if (this.#length > this.#buffer.length) {
      const grown = Buffer.allocUnsafe(Math.max(2 * this.#buffer.length, this.#length + INITIAL_BYTES));
      this.#buffer.copy(grown, 0, 0, at);
      this.#buffer = grown;
    }
    return at;
  }
}

function encodeIllFormed(text: string): Uint8Array {
  const parts = text.split(LONE_SURROGATE).map((part, index) => {
    const unit = part.charCodeAt(0);
    return index % 2 === 0 ? Buffer.from(part) : Buffer.of(0xed, 0x80 | ((unit >> 6) & 0x3f), 0x80 | (unit & 0x3f));
  });
  return Buffer.concat(parts);
}

function decodeIllFormed(latin1: string): string {
  const parts = latin1.split(ENCODED_SURROGATE).map((part, index) => {
    if (index % 2 === 0) return Buffer.from(part, 'latin1').toString();
    return String.fromCharCode(0xd000 | ((part.charCodeAt(1) & 0x3f) << 6) | (part.charCodeAt(2) & 0x3f));
  });
  return parts.join('');
}

/** Goes by name, because `instanceof` fails for arrays from another realm, such as a Jest sandbox. */
function typedArrayTag(view: ArrayBufferView): number {
  const name: unknown = Reflect.get(view, Symbol.toStringTag);
  if (name === 'Uint8Array') return TAG.uint8Array;
  if (name === 'Uint32Array') return TAG.uint32Array;
  if (name === 'Float64Array') return TAG.float64Array;
  throw new TypeError(`A ${String(name)} cannot be sent to another process.`);
}

/**
 * Decodes exactly one value. The result shares no memory with `bytes`.
 * @throws ProtocolError for any other input
 */
export function decodeValue(bytes: Uint8Array): unknown {
  const reader = new ValueReader(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  const value = reader.read(0);
  if (reader.left > 0) throw new ProtocolError(`a message has ${reader.left} bytes after its end`);
  return value;
}

class ValueReader {
  readonly #buffer: Buffer;
  #at = 0;
  #values = 0;

  constructor(buffer: Buffer) {
    this.#buffer = buffer;
  }

  get left(): number {
    return this.#buffer.length - this.#at;
  }

  read(depth: number): unknown {
    if (depth > DEPTH_MAX) throw new ProtocolError(`a message is nested more than ${DEPTH_MAX} levels deep`);
    if (++this.#values > VALUES_MAX) throw new ProtocolError(`a message has more than ${VALUES_MAX} values`);
    const tag = this.#buffer[this.#take(1)];
    switch (tag) {
      case TAG.undefined:
        return undefined;
      case TAG.null:
        return null;
      case TAG.false:
        return false;
      case TAG.true:
        return true;
      case TAG.number:
        return this.#buffer.readDoubleLE(this.#take(8));
      case TAG.string:
        return this.#text();
      case TAG.array:
        return this.#array(depth + 1);
      case TAG.object:
        return this.#object(depth + 1);
      case TAG.uint8Array:
        return new Uint8Array(this.#elements(1));
      case TAG.uint32Array:
        return new Uint32Array(this.#elements(4));
      case TAG.float64Array:
        return new Float64Array(this.#elements(8));
      default:
        throw new ProtocolError(`a message has the unknown value type ${tag}`);
    }
  }

  #array(depth: number): unknown[] {
    const array: unknown[] = [];
    for (let left = this.#u32(); left > 0; left--) array.push(this.read(depth));
    return array;
  }

  #object(depth: number): object {
    const object: Record<string, unknown> = {};
    for (let left = this.#u32(); left > 0; left--) {
      const key = this.#text();
      const value = this.read(depth);
      // A job header may have this name, and assigning it would set the prototype.
      if (key === '__proto__') Object.defineProperty(object, key, { value, enumerable: true, configurable: true });
      else object[key] = value;
    }
    return object;
  }

  #elements(elementBytes: number): ArrayBuffer {
    const bytes = this.#u32();
    if (bytes % elementBytes !== 0) throw new ProtocolError(`a message has a typed array with a partial element`);
    const at = this.#take(bytes);
    const copy = new Uint8Array(bytes);
    this.#buffer.copy(copy, 0, at, at + bytes);
    return copy.buffer;
  }

  #text(): string {
    const at = this.#take(this.#u32());
    const text = this.#buffer.toString('utf8', at, this.#at);
    return text.includes('\ufffd') ? decodeIllFormed(this.#buffer.toString('latin1', at, this.#at)) : text;
  }

  #u32(): number {
    return this.#buffer.readUInt32LE(this.#take(4));
  }

  #take(bytes: number): number {
    if (bytes > this.left) throw new ProtocolError('a message ends in the middle of a value');
    this.#at += bytes;
    return this.#at - bytes;
  }
}
