import { grownCapacity, grownWords } from '../collections/column-growth.js';
import { HashIndex, NO_NUMBER, type Sought } from '../collections/hash-index.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { asBuffer } from '../records/record-body.js';

/** The number of no key. */
export const NO_KEY = NO_NUMBER;

/** A text in words of four bytes: the number of its queue, how many bytes of UTF-8 it has, and those, filled up with zeros. */
const TEXT = { queue: 0, bytes: 1, head: 2 } as const;
const FIRST_WORDS = 256;
const ASCII_MAX = 0x7f;

/**
 * Gives each key of a queue a small number for as long as somebody uses it. All of it lies in typed arrays: millions of keys are no work for the
 * garbage collector and do not count against the limit of the heap.
 * As with the rows of jobs, room is used again but not given back.
 */
export class KeyIndex implements Sought {
  readonly #seed: number;
  readonly #queueNumbers = new Map<string, number>();
  readonly #queueNames: string[] = [];
  readonly #byHash = new HashIndex();
  /** By key: where its text is; of a free number the next free one. */
  readonly #textAt = new SparseColumn('words');
  /** Beside the first one. */
  readonly #moreUses = new SparseColumn('words');
  #texts: Uint32Array = new Uint32Array(FIRST_WORDS);
  #textsEnd = 1;
  /** By length in words: a free place in `#texts`, whose first word names the next one. */
  readonly #freeTexts = new SparseColumn('words');
  /** The text that is looked for, and the same memory from the end of its head on. */
  #sought = new Uint32Array(0);
  #soughtBytes = Buffer.alloc(0);
  #firstFree = NO_KEY;
  #end = 1;

  /** @param seed keys may come from outside: whoever does not know it cannot prepare keys that all have one hash */
  constructor(seed: number) {
    this.#seed = seed;
  }

  /** Every number in use is below it. */
  get end(): number {
    return this.#end;
  }

  /** Of texts, and of the places that others have left for them. */
  get textBytes(): number {
    return this.#textsEnd * 4;
  }

  /** @returns its number, or NO_KEY */
  find(queue: string, key: string): number {
    const queueNumber = this.#queueNumbers.get(queue);
    return queueNumber === undefined ? NO_KEY : this.#byHash.find(this.#seek(queueNumber, key), this);
  }

  /** @returns its number, which stays until each use was released */
  use(queue: string, key: string): number {
    return this.#useSought(this.#seek(this.#numberOf(queue), key));
  }

  /** As `use`, of a key that lies between two offsets as UTF-8. To make a string of it would take longer than all the rest. */
  useBytes(queue: string, buffer: Uint8Array, from: number, to: number): number {
    const text = this.#roomToSeek(to - from);
    for (let at = from; at < to; at++) {
      const byte = buffer[at]!;
      // Bytes that are no UTF-8 must be the same key as their string.
      if (byte > ASCII_MAX) return this.use(queue, asBuffer(buffer).toString('utf8', from, to));
      text[at - from] = byte;
    }
    return this.#useSought(this.#seekWritten(this.#numberOf(queue), to - from));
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
    const texts = this.#texts;
    const at = this.#textAt.at(key);
    const bytes = texts[at + TEXT.bytes]!;
    this.#sought.set(texts.subarray(at, at + wordsOf(bytes)));
    return this.#soughtBytes.toString('utf8', 0, bytes);
  }

  #numberOf(queue: string): number {
    const known = this.#queueNumbers.get(queue);
    if (known !== undefined) return known;
    const number = this.#queueNames.push(queue) - 1;
    this.#queueNumbers.set(queue, number);
    return number;
  }

  /** Makes it the text that is looked for. @returns its hash */
  #seek(queueNumber: number, key: string): number {
    return this.#seekWritten(queueNumber, writeUtf8(this.#roomToSeek(3 * key.length), key));
  }

  #roomToSeek(bytes: number): Buffer {
    if (wordsOf(bytes) > this.#sought.length) {
      this.#sought = new Uint32Array(Math.max(FIRST_WORDS, wordsOf(bytes)));
      this.#soughtBytes = Buffer.from(this.#sought.buffer, 4 * TEXT.head);
    }
    return this.#soughtBytes;
  }

  /** As `#seek`, of so many bytes that were written into its room. */
  #seekWritten(queueNumber: number, bytes: number): number {
    for (let at = bytes; (at & 3) !== 0; at++) this.#soughtBytes[at] = 0;
    this.#sought[TEXT.queue] = queueNumber;
    this.#sought[TEXT.bytes] = bytes;
    return hashOf(this.#sought, 0, this.#seed);
  }

  #useSought(hash: number): number {
    const found = this.#byHash.find(hash, this);
    if (found === NO_KEY) return this.#addSought(hash);
    this.useAgain(found);
    return found;
  }

  isMatch(key: number): boolean {
    const at = this.#textAt.at(key);
    const words = wordsOf(this.#sought[TEXT.bytes]!);
    for (let word = 0; word < words; word++) if (this.#texts[at + word] !== this.#sought[word]) return false;
    return true;
  }

  #addSought(hash: number): number {
    const words = wordsOf(this.#sought[TEXT.bytes]!);
    const at = this.#roomFor(words);
    for (let word = 0; word < words; word++) this.#texts[at + word] = this.#sought[word]!;
    let key = this.#firstFree;
    if (key === NO_KEY) key = this.#end++;
    else this.#firstFree = this.#textAt.at(key);
    this.#textAt.set(key, at);
    this.#byHash.add(hash, key);
    return key;
  }

  #roomFor(words: number): number {
    const free = this.#freeTexts.at(words);
    if (free !== 0) {
      this.#freeTexts.set(words, this.#texts[free]!);
      return free;
    }
    this.#textsEnd += words;
    if (this.#textsEnd > this.#texts.length) this.#texts = grownWords(this.#texts, grownCapacity(this.#textsEnd));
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

/** Most keys are short and ASCII, and for those a call into the runtime takes longer than this loop. @returns bytes */
function writeUtf8(into: Buffer, text: string): number {
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    if (unit > ASCII_MAX) return into.write(text);
    into[at] = unit;
  }
  return text.length;
}

function wordsOf(bytes: number): number {
  return TEXT.head + ((bytes + 3) >> 2);
}

/** Of the text that begins there. Each word is mixed twice, with the seed in between, so that what a change of it does depends on the seed. Not cryptographic. */
function hashOf(texts: Uint32Array, from: number, seed: number): number {
  const end = from + wordsOf(texts[from + TEXT.bytes]!);
  let hash = seed | 0;
  for (let at = from; at < end; at++) hash = mixed((mixed(hash ^ texts[at]!) + seed) | 0);
  return hash;
}

/** The factor is 2^32 divided by the golden ratio. */
function mixed(value: number): number {
  const product = Math.imul(value ^ (value >>> 16), 0x9e3779b1);
  return product ^ (product >>> 15);
}
