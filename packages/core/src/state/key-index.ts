import { grownCapacity, grownWords } from './grown-columns.js';
import { SparseColumn } from './sparse-column.js';

/** The number of no key. */
export const NO_KEY = 0;

/** A text in words of four bytes: the number of its queue, how many bytes of UTF-8 it has, and those, filled up with zeros. */
const TEXT = { queue: 0, bytes: 1, head: 2 } as const;
const FIRST_WORDS = 256;
const ASCII_MAX = 0x7f;

/**
 * Gives each key of a queue a small number for as long as somebody uses it. All of it lies in typed arrays: millions of keys are no work for the
 * garbage collector and do not count against the limit of the heap.
 *
 * It is a hash table with chains that grows by one bucket at a time (linear hashing: Litwin, 1980), so no call waits for all keys to be hashed again.
 * As with the rows of jobs, room is used again but not given back.
 */
export class KeyIndex {
  readonly #seed: number;
  readonly #queueNumbers = new Map<string, number>();
  readonly #queueNames: string[] = [];
  /** By bucket: its first key. */
  readonly #first = new SparseColumn('words');
  /** By key: the next of its bucket; of a free number the next free one. */
  readonly #next = new SparseColumn('words');
  readonly #hashes = new SparseColumn('words');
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

  /** @param seed keys may come from outside: whoever does not know it cannot prepare keys that all fall into one bucket */
  constructor(seed: number) {
    this.#seed = seed;
  }

  /** Every number in use is below it. There are as many buckets. */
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
    return queueNumber === undefined ? NO_KEY : this.#findSought(this.#seek(queueNumber, key));
  }

  /** @returns its number, which stays until each use was released */
  use(queue: string, key: string): number {
    const hash = this.#seek(this.#queueNumbers.get(queue) ?? this.#addQueue(queue), key);
    const found = this.#findSought(hash);
    if (found === NO_KEY) return this.#addSought(hash);
    this.useAgain(found);
    return found;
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

  #addQueue(queue: string): number {
    const number = this.#queueNames.push(queue) - 1;
    this.#queueNumbers.set(queue, number);
    return number;
  }

  /** Makes it the text that is looked for. @returns its hash */
  #seek(queueNumber: number, key: string): number {
    const wordsMax = wordsOf(3 * key.length);
    if (wordsMax > this.#sought.length) {
      this.#sought = new Uint32Array(Math.max(FIRST_WORDS, wordsMax));
      this.#soughtBytes = Buffer.from(this.#sought.buffer, 4 * TEXT.head);
    }
    const text = this.#soughtBytes;
    const bytes = writeUtf8(text, key);
    for (let at = bytes; (at & 3) !== 0; at++) text[at] = 0;
    this.#sought[TEXT.queue] = queueNumber;
    this.#sought[TEXT.bytes] = bytes;
    return hashOf(this.#sought, wordsOf(bytes), this.#seed);
  }

  #findSought(hash: number): number {
    let key = this.#first.at(this.#bucketOf(hash));
    while (key !== NO_KEY && !(this.#hashes.at(key) === hash && this.#isSought(key))) key = this.#next.at(key);
    return key;
  }

  #isSought(key: number): boolean {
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
    if (key === NO_KEY) key = this.#grow();
    else this.#firstFree = this.#next.at(key);
    this.#textAt.set(key, at);
    this.#hashes.set(key, hash);
    this.#link(key);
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

  /** One more number, and one more bucket: that takes its keys from the one that differs in the highest bit. */
  #grow(): number {
    const added = this.#end++;
    const split = added - highestBit(added);
    let key = this.#first.at(split);
    this.#first.set(split, NO_KEY);
    while (key !== NO_KEY) {
      const next = this.#next.at(key);
      this.#link(key);
      key = next;
    }
    return added;
  }

  #bucketOf(hash: number): number {
    const bit = highestBit(this.#end);
    const bucket = hash & (2 * bit - 1);
    return bucket < this.#end ? bucket : bucket - bit;
  }

  #link(key: number): void {
    const bucket = this.#bucketOf(this.#hashes.at(key));
    this.#next.set(key, this.#first.at(bucket));
    this.#first.set(bucket, key);
  }

  #remove(key: number): void {
    unlink(key, this.#first, this.#bucketOf(this.#hashes.at(key)), this.#next);
    this.#next.set(key, this.#firstFree);
    this.#firstFree = key;
    const at = this.#textAt.at(key);
    const words = wordsOf(this.#texts[at + TEXT.bytes]!);
    this.#texts[at] = this.#freeTexts.at(words);
    this.#freeTexts.set(words, at);
  }
}

/** Takes an item out of the chain that begins in a row of `first` and ends with zero, if it is there. */
export function unlink(item: number, first: SparseColumn, row: number, next: SparseColumn): void {
  let before = first.at(row);
  if (before === item) {
    first.set(row, next.at(item));
    return;
  }
  while (before !== 0 && next.at(before) !== item) before = next.at(before);
  if (before !== 0) next.set(before, next.at(item));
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

function highestBit(value: number): number {
  return 1 << (31 - Math.clz32(value));
}

/** 30 bits. Each word is mixed twice, with the seed in between, so that what a change of it does depends on the seed. Not cryptographic. */
function hashOf(text: Uint32Array, words: number, seed: number): number {
  let hash = seed | 0;
  for (let word = 0; word < words; word++) hash = mixed((mixed(hash ^ text[word]!) + seed) | 0);
  return hash >>> 2;
}

/** The factor is 2^32 divided by the golden ratio. */
function mixed(value: number): number {
  const product = Math.imul(value ^ (value >>> 16), 0x9e3779b1);
  return product ^ (product >>> 15);
}
