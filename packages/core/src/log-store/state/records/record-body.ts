/**
 * A record body within a larger buffer. `buffer` and `view` cover the same bytes. Read or fill it immediately and do
 * not keep it: its owner reuses it for the next record.
 */
export interface RecordBody {
  readonly buffer: Uint8Array;
  readonly view: DataView;
  readonly offset: number;
  readonly bodyBytes: number;
}

/** A record has a valid checksum but invalid contents. The message continues the phrase "the record …". */
export class RecordError extends Error {
  override readonly name = 'RecordError';
}

type TextEncoding = 'utf8' | 'hex';

const ASCII_MAX = 0x7f;
const WORD = 2 ** 32;
/** The high word of 2^53, above which a JavaScript number is not exact. */
const HIGH_END = 2 ** 21;

export function writeU64(view: DataView, at: number, value: number): void {
  const low = value >>> 0;
  view.setUint32(at, low, true);
  view.setUint32(at + 4, (value - low) / WORD, true);
}

/** Whether `readU64` would accept the value. */
export function isExactU64(view: DataView, at: number): boolean {
  return view.getUint32(at + 4, true) < HIGH_END;
}

export function readU64(view: DataView, at: number): number {
  const high = view.getUint32(at + 4, true);
  if (high >= HIGH_END) throw inexact(view, at);
  return high * WORD + view.getUint32(at, true);
}

/** Finds a job's item among fixed-size items that each start with an id. @returns its offset @throws RecordError */
export function itemOf(id: number, view: DataView, from: number, end: number, itemBytes: number): number {
  const lowHalf = id | 0;
  for (let at = from; at < end; at += itemBytes) {
    if (view.getInt32(at, true) === lowHalf && readU64(view, at) === id) return at;
  }
  throw new RecordError(`does not refer to job ${id}`);
}

/** A separate function, so that `readU64` stays small enough to be inlined. */
function inexact(view: DataView, at: number): RecordError {
  return new RecordError(`contains the number ${Number(view.getBigUint64(at, true))}, which is beyond 2^53`);
}

let lastBytes: Uint8Array = new Uint8Array(0);
let lastBuffer: Buffer = Buffer.alloc(0);

/** A Buffer view of `bytes`, for its fast text methods. The last view is cached, since the log reuses one buffer. */
export function asBuffer(bytes: Uint8Array): Buffer {
  if (bytes !== lastBytes) {
    lastBytes = bytes;
    lastBuffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }
  return lastBuffer;
}

/** Writes the fields of a body sequentially. */
export class BodyWriter {
  readonly #body: RecordBody;
  #at: number;

  constructor(body: RecordBody, at = body.offset) {
    this.#body = body;
    this.#at = at;
  }

  /** Buffer offset of the next field. */
  get at(): number {
    return this.#at;
  }

  u8(value: number): this {
    this.#body.view.setUint8(this.#at, value);
    this.#at += 1;
    return this;
  }

  u16(value: number): this {
    this.#body.view.setUint16(this.#at, value, true);
    this.#at += 2;
    return this;
  }

  u32(value: number): this {
    this.#body.view.setUint32(this.#at, value, true);
    this.#at += 4;
    return this;
  }

  u64(value: number): this {
    writeU64(this.#body.view, this.#at, value);
    this.#at += 8;
    return this;
  }

  str8(text: Uint8Array): this {
    this.u8(text.length);
    return this.bytes(text);
  }

  str16(text: Uint8Array): this {
    this.u16(text.length);
    return this.bytes(text);
  }

  /** Like `str8`, for a string. For short ASCII text, this loop is faster than the native calls. */
  text8(text: string): this {
    const { buffer } = this.#body;
    const from = this.#at + 1;
    for (let index = 0; index < text.length; index++) {
      const unit = text.charCodeAt(index);
      if (unit > ASCII_MAX) return this.u8(Buffer.byteLength(text)).text(text);
      buffer[from + index] = unit;
    }
    this.u8(text.length);
    this.#at += text.length;
    return this;
  }

  /** Writes text without a length prefix. */
  text(text: string, encoding: TextEncoding = 'utf8'): this {
    this.#at += asBuffer(this.#body.buffer).write(text, this.#at, encoding);
    return this;
  }

  bytes(bytes: Uint8Array): this {
    this.#body.buffer.set(bytes, this.#at);
    this.#at += bytes.length;
    return this;
  }
}

/** Reads the fields of a body sequentially. Reading past the end throws RecordError. */
export class BodyReader {
  readonly #body: RecordBody;
  readonly #end: number;
  #at: number;

  constructor(body: RecordBody) {
    this.#body = body;
    this.#at = body.offset;
    this.#end = body.offset + body.bodyBytes;
  }

  u8(): number {
    return this.#body.view.getUint8(this.#take(1));
  }

  u16(): number {
    return this.#body.view.getUint16(this.#take(2), true);
  }

  u32(): number {
    return this.#body.view.getUint32(this.#take(4), true);
  }

  u64(): number {
    return readU64(this.#body.view, this.#take(8));
  }

  str8(): string {
    return this.text(this.u8());
  }

  str16(): string {
    return this.text(this.u16());
  }

  text(bytes: number, encoding: TextEncoding = 'utf8'): string {
    if (bytes === 0) return '';
    const at = this.#take(bytes);
    return asBuffer(this.#body.buffer).toString(encoding, at, at + bytes);
  }

  /** Returns a copy. */
  bytes(bytes: number): Uint8Array {
    const at = this.#take(bytes);
    return this.#body.buffer.slice(at, at + bytes);
  }

  /** @returns the buffer offset of the skipped bytes */
  skip(bytes: number): number {
    return this.#take(bytes);
  }

  get view(): DataView {
    return this.#body.view;
  }

  /** The number of unread bytes. */
  get left(): number {
    return this.#end - this.#at;
  }

  end(): void {
    if (this.left !== 0) throw new RecordError(`is ${this.left} bytes longer than its fields`);
  }

  #take(bytes: number): number {
    const at = this.#at;
    if (at + bytes > this.#end) throw new RecordError('is shorter than its fields');
    this.#at = at + bytes;
    return at;
  }
}

/** Parses the JSON in a record. @throws RecordError unless it is an object */
export function parseObject(json: string): object {
  try {
    if (json.startsWith('{')) return JSON.parse(json);
  } catch {
    // Reported below.
  }
  throw new RecordError('has a field that is not a JSON object');
}

/** Wraps bytes that hold exactly one record body. */
export function bodyOf(buffer: Uint8Array): RecordBody {
  const view = new DataView(buffer.buffer, buffer.byteOffset, buffer.byteLength);
  return { buffer, view, offset: 0, bodyBytes: buffer.length };
}

/** The bytes of a body, without copying them. */
export function bytesOf({ buffer, offset, bodyBytes }: RecordBody): Uint8Array {
  return buffer.subarray(offset, offset + bodyBytes);
}

/** Allocates a body of `bodyBytes` and lets `write` fill it. */
export function newBody(bodyBytes: number, write: (body: RecordBody) => void): Uint8Array {
  const bytes = new Uint8Array(bodyBytes);
  write(bodyOf(bytes));
  return bytes;
}

/** A job that a record refers to. */
export interface JobEntry {
  readonly id: number;
  /** `creates`: the record holds the entire job. `leases` and `settles`: it starts or ends the lease `token`. */
  readonly effect: 'creates' | 'leases' | 'settles' | 'updates';
  /** 0 if the record refers to no lease. */
  readonly token: number;
  /** Buffer offset of the link to the job's previous history record. `undefined` if the record has no link. */
  readonly previousAt: number | undefined;
}
