import { grownCapacity, grownWords } from '../collections/column-growth.js';
import { HashIndex, NO_NUMBER, type Sought } from '../collections/hash-index.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { asBuffer } from '../records/record-body.js';
import { hashWith } from './key-hash.js';

export const NO_KEY = NO_NUMBER;

/** Layout of a key in 32-bit words: queue number, length in bytes, then the UTF-8 bytes padded with zeros. */
const TEXT = { queue: 0, bytes: 1, head: 2 } as const;
const FIRST_WORDS = 256;
const ASCII_MAX = 0x7f;

/**
 * Interns (queue, key) pairs as small, reference-counted numbers. Everything is stored in typed arrays, so millions of
 * keys neither burden the garbage collector nor count against the heap limit. Memory is reused but never released.
 */
export class KeyIndex implements Sought {
  readonly #seed: number;
  readonly #queueNumbers = new Map<string, number>();
  readonly #queueNames: string[] = [];
  readonly #byHash = new HashIndex();
  /** Indexed by key number: its offset in `#texts`. For a free number, the next free number. */
  readonly #textAt = new SparseColumn('words');
  /** The reference count minus one. */
  readonly #moreUses = new SparseColumn('words');
  #texts: Uint32Array = new Uint32Array(FIRST_WORDS);
  #textsAsBytes = bytesOf(this.#texts);
  #textsEnd = 1;
  /** Indexed by length in words: the head of a free list in `#texts`, linked through the first word of each entry. */
  readonly #freeTexts = new SparseColumn('words');
  /** Scratch space for the key being looked up, and a byte view of it that starts after the header. */
  #query = new Uint32Array(0);
  #queryBytes = Buffer.alloc(0);
  #firstFree = NO_KEY;
  #end = 1;

  /** @param seed a secret hash seed, so that untrusted keys cannot be crafted to collide */
  constructor(seed: number) {
    this.#seed = seed;
  }

  /** Every key number in use is below this. */
  get end(): number {
    return this.#end;
  }

  /** Bytes allocated for key texts, including freed entries. */
  get textBytes(): number {
    return this.#textsEnd * 4;
  }

  /** @returns the key's number, or NO_KEY */
  find(queue: string, key: string): number {
    const queueNumber = this.#queueNumbers.get(queue);
    return queueNumber === undefined ? NO_KEY : this.#byHash.find(this.#seek(queueNumber, key), this);
  }

  /** Adds a reference to the key. @returns its number, which is stable until every reference is released */
  use(queue: string, key: string): number {
    return this.#useQuery(this.#seek(this.#numberOf(queue), key));
  }

  /** Like `use`, for a key given as UTF-8 bytes. Creating a string would cost more than the whole lookup. */
  useBytes(queue: string, buffer: Uint8Array, from: number, to: number): number {
    const text = this.#scratchFor(to - from);
    for (let at = from; at < to; at++) {
      const byte = buffer[at]!;
      // Invalid UTF-8 must map to the same key as its decoded string.
      if (byte > ASCII_MAX) return this.use(queue, asBuffer(buffer).toString('utf8', from, to));
      text[at - from] = byte;
    }
    return this.#useQuery(this.#seekWritten(this.#numberOf(queue), to - from));
  }

  useAgain(key: number): void {
    this.#moreUses.set(key, this.#moreUses.at(key) + 1);
  }

  release(key: number): void {
    const more = this.#moreUses.at(key);
    if (more > 0) this.#moreUses.set(key, more - 1);
    else this.#remove(key);
  }

  queueOf(key: number): string {
    return this.#queueNames[this.#texts[this.#textAt.at(key) + TEXT.queue]!]!;
  }

  textOf(key: number): string {
    const at = this.#textAt.at(key);
    const from = 4 * (at + TEXT.head);
    return this.#textsAsBytes.toString('utf8', from, from + this.#texts[at + TEXT.bytes]!);
  }

  #numberOf(queue: string): number {
    const known = this.#queueNumbers.get(queue);
    if (known !== undefined) return known;
    const number = this.#queueNames.push(queue) - 1;
    this.#queueNumbers.set(queue, number);
    return number;
  }

  /** Writes the key into the scratch space. @returns its hash */
  #seek(queueNumber: number, key: string): number {
    return this.#seekWritten(queueNumber, writeUtf8(this.#scratchFor(3 * key.length), key));
  }

  #scratchFor(bytes: number): Buffer {
    if (wordsOf(bytes) > this.#query.length) {
      this.#query = new Uint32Array(Math.max(FIRST_WORDS, wordsOf(bytes)));
      this.#queryBytes = Buffer.from(this.#query.buffer, 4 * TEXT.head);
    }
    return this.#queryBytes;
  }

  /** Like `#seek`, when the key's bytes are already in the scratch space. */
  #seekWritten(queueNumber: number, bytes: number): number {
    for (let at = bytes; (at & 3) !== 0; at++) this.#queryBytes[at] = 0;
    this.#query[TEXT.queue] = queueNumber;
    this.#query[TEXT.bytes] = bytes;
    return hashOf(this.#query, 0, this.#seed);
  }

  #useQuery(hash: number): number {
    const found = this.#byHash.find(hash, this);
    if (found === NO_KEY) return this.#addQuery(hash);
    this.useAgain(found);
    return found;
  }

  isMatch(key: number): boolean {
    const at = this.#textAt.at(key);
    const words = wordsOf(this.#query[TEXT.bytes]!);
    for (let word = 0; word < words; word++) if (this.#texts[at + word] !== this.#query[word]) return false;
    return true;
  }

  #addQuery(hash: number): number {
    const words = wordsOf(this.#query[TEXT.bytes]!);
    const at = this.#allocateText(words);
    for (let word = 0; word < words; word++) this.#texts[at + word] = this.#query[word]!;
    let key = this.#firstFree;
    if (key === NO_KEY) key = this.#end++;
    else this.#firstFree = this.#textAt.at(key);
    this.#textAt.set(key, at);
    this.#byHash.add(hash, key);
    return key;
  }

  #allocateText(words: number): number {
    const free = this.#freeTexts.at(words);
    if (free !== 0) {
      this.#freeTexts.set(words, this.#texts[free]!);
      return free;
    }
    this.#textsEnd += words;
    if (this.#textsEnd > this.#texts.length) {
      this.#texts = grownWords(this.#texts, grownCapacity(this.#textsEnd));
      this.#textsAsBytes = bytesOf(this.#texts);
    }
    return this.#textsEnd - words;
  }

  #remove(key: number): void {
    const at = this.#textAt.at(key);
    this.#byHash.remove(hashOf(this.#texts, at, this.#seed), key);
    this.#textAt.set(key, this.#firstFree);
    this.#firstFree = key;
    const words = wordsOf(this.#texts[at + TEXT.bytes]!);
    this.#texts[at] = this.#freeTexts.at(words);
    this.#freeTexts.set(words, at);
  }
}

/**
 * For short ASCII keys, the common case, this loop is faster than a native call. @returns the number of bytes written
 */
function writeUtf8(into: Buffer, text: string): number {
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit > ASCII_MAX) return into.write(text);
    into[at] = unit;
  }
  return text.length;
}

function bytesOf({ buffer, byteOffset, byteLength }: Uint32Array): Buffer {
  return Buffer.from(buffer, byteOffset, byteLength);
}

function wordsOf(bytes: number): number {
  return TEXT.head + ((bytes + 3) >> 2);
}

/** Hashes the key at `from`. */
function hashOf(texts: Uint32Array, from: number, seed: number): number {
  const end = from + wordsOf(texts[from + TEXT.bytes]!);
  let hash = seed | 0;
  for (let at = from; at < end; at++) hash = hashWith(hash, texts[at]!, seed);
  return hash;
}
