import type { Backoff } from '@holdfast/contract';
import {
  BACKOFF_KIND_AT,
  BACKOFF_NAMED,
  ENCODING_AT,
  LEVELS_AT,
  NAMES_AT,
  SHAPE_AT,
} from '../records/enqueue-record.js';
import { asBuffer, RecordError } from '../records/record-body.js';
import type { Lane } from '../scheduling/lane.js';

const POLICY_AT = 28 - SHAPE_AT;
const ENCODING = ENCODING_AT - SHAPE_AT;
const LEVELS = LEVELS_AT - SHAPE_AT;
const OPTIONS_BYTES = 44 - SHAPE_AT;
const NAMES = NAMES_AT - SHAPE_AT;
const BACKOFF_KIND = BACKOFF_KIND_AT - SHAPE_AT;
const JITTER = BACKOFF_KIND + 1;
/** Masks the word that starts with the backoff kind. */
const WITHOUT_ENCODING = ~(0xff << (8 * (ENCODING - BACKOFF_KIND)));

/** Indexed by the value stored in the record. */
const BACKOFF_KINDS: readonly Backoff['kind'][] = ['fixed', 'exponential', 'named'];
const JITTERS: readonly Backoff['jitter'][] = ['none', 'full', 'decorrelated', 'additive'];
const POLICY_WORDS = (OPTIONS_BYTES - POLICY_AT) / 4;
/** 2^32 divided by the golden ratio. */
const HASH_FACTOR = 0x9e3779b1;
export const QUICK_HASH_BITS = 9;

/** Shapes with a lower index keep their template and words. That is faster, but takes several times the memory. */
const UNPACKED_SHAPES = 2000;

/** Large enough for a template with three names of 255 bytes. */
const SCRATCH = Buffer.alloc(NAMES + 3 * 256);
const SCRATCH_VIEW = new DataView(SCRATCH.buffer, SCRATCH.byteOffset, SCRATCH.length);

/** A shape is what similar jobs share: queue, name, retry policy and levels. It does not include the priority. */
export interface ShapeFields {
  readonly queue: string;
  readonly name: string;
  readonly maxAttempts: number | null;
  readonly backoff: Backoff;
  /** See `NewJob.levels`. */
  readonly levels: number;
}

/** An interned shape. An application that puts ids into job names has one for every job, so it must stay small. */
export class Shape implements ShapeFields {
  readonly queue: string;
  readonly name: string;
  readonly maxAttempts: number | null;
  readonly backoff: Backoff;
  /** Reused for another shape after this one is evicted. */
  readonly index: number;
  readonly hash: number;
  /** The number of jobs with this shape. */
  jobs = 0;
  readonly lane: Lane;
  readonly #packed: string;
  readonly #unpacked: Pick<Shape, 'template' | 'words'> | undefined;

  /** @param packed the result of `packTemplate` */
  constructor(index: number, hash: number, packed: string, lane: Lane, maxAttempts: number | null, backoff: Backoff) {
    // Use the lane's strings, so that all its shapes share them.
    this.queue = lane.queue.name;
    this.name = lane.name;
    this.maxAttempts = maxAttempts;
    this.backoff = backoff;
    this.index = index;
    this.hash = hash;
    this.lane = lane;
    this.#packed = packed;
    if (index < UNPACKED_SHAPES) this.#unpacked = { template: unpackTemplate(packed), words: wordsOf(packed) };
  }

  /**
   * The ENQUEUE bytes from the priority to the end of the names, with priority, encoding and optionsBytes set to zero.
   */
  get template(): Uint8Array {
    return this.#unpacked?.template ?? unpackTemplate(this.#packed);
  }

  get levels(): number {
    return this.#packed.charCodeAt(LEVELS);
  }

  /** The words that identify the shape. See `wordOf`. */
  get words(): readonly number[] {
    return this.#unpacked?.words ?? wordsOf(this.#packed);
  }

  /** Whether the template at `from` has this shape. */
  isAt(view: DataView, from: number, length: number): boolean {
    if (length !== this.#packed.length) return false;
    const unpacked = this.#unpacked;
    if (unpacked === undefined) return packTemplate(view, from, length) === this.#packed;
    return hasWords(unpacked.words, view, from, length);
  }
}

/** An unrolled comparison of the words from `wordOf`. Replay runs it for every job. */
function hasWords(words: readonly number[], view: DataView, from: number, length: number): boolean {
  const last = words.length - 1;
  const policyAt = from + POLICY_AT;
  let differing =
    (words[0]! ^ view.getInt32(policyAt, true)) |
    (words[1]! ^ (view.getInt32(policyAt + 4, true) & WITHOUT_ENCODING)) |
    (words[2]! ^ view.getInt32(policyAt + 8, true)) |
    (words[3]! ^ view.getInt32(policyAt + 12, true)) |
    (words[last]! ^ lastWord(view, from, length));
  for (let index = POLICY_WORDS, at = from + NAMES; index < last; index++, at += 4) {
    differing |= words[index]! ^ view.getInt32(at, true);
  }
  return differing === 0;
}

/** A cheap hash of the first and last bytes of the names, which distinguishes most of an application's shapes. */
export function quickHash(view: DataView, from: number, length: number): number {
  const ends = (view.getUint16(from + NAMES, true) << 16) | view.getUint16(from + length - 2, true);
  return Math.imul(ends ^ (length << 3), HASH_FACTOR) >>> (32 - QUICK_HASH_BITS);
}

export function hashOf(view: DataView, from: number, length: number): number {
  let hash = 0;
  for (let index = wordCount(length) - 1; index >= 0; index--) {
    hash = Math.imul(hash ^ wordOf(view, from, length, index), HASH_FACTOR);
    hash ^= hash >>> 15;
  }
  return hash;
}

/** The template at `from` as a Latin-1 string, which takes a fraction of the memory of a typed array. */
export function packTemplate(view: DataView, from: number, length: number): string {
  for (let at = 0; at < length; at++) SCRATCH[at] = view.getUint8(from + at);
  SCRATCH_VIEW.setUint32(0, 0);
  SCRATCH_VIEW.setUint8(ENCODING, 0);
  SCRATCH_VIEW.setUint16(OPTIONS_BYTES, 0);
  return SCRATCH.toString('latin1', 0, length);
}

function unpackTemplate(packed: string): Uint8Array {
  const template = new Uint8Array(packed.length);
  for (let at = 0; at < packed.length; at++) template[at] = packed.charCodeAt(at);
  return template;
}

function wordsOf(packed: string): number[] {
  const length = SCRATCH.write(packed, 'latin1');
  return Array.from({ length: wordCount(length) }, (_, index) => wordOf(SCRATCH_VIEW, 0, length, index));
}

function wordCount(length: number): number {
  return POLICY_WORDS + ((length - NAMES + 3) >> 2);
}

/** One 32-bit word of the bytes that identify a template: first the retry policy and levels, then the names. */
function wordOf(view: DataView, from: number, length: number, index: number): number {
  if (index < POLICY_WORDS) {
    const at = POLICY_AT + 4 * index;
    const word = view.getInt32(from + at, true);
    return at === BACKOFF_KIND ? word & WITHOUT_ENCODING : word;
  }
  const at = NAMES + 4 * (index - POLICY_WORDS);
  return at + 4 < length ? view.getInt32(from + at, true) : lastWord(view, from, length);
}

/** The last one to four bytes of the names. */
function lastWord(view: DataView, from: number, length: number): number {
  return view.getInt32(from + length - 4, true) >> (((NAMES - length) & 3) << 3);
}

export function encodeTemplate(fields: ShapeFields): Uint8Array {
  const queue = Buffer.from(fields.queue, 'utf8');
  const name = Buffer.from(fields.name, 'utf8');
  const { backoff } = fields;
  const backoffName = backoff.kind === 'named' ? Buffer.from(backoff.name ?? '', 'utf8') : undefined;
  const namesBytes = 2 + queue.length + name.length + (backoffName === undefined ? 0 : 1 + backoffName.length);
  const bytes = new Uint8Array(NAMES + namesBytes);
  const view = new DataView(bytes.buffer);
  view.setUint32(POLICY_AT, fields.maxAttempts ?? 0, true);
  view.setUint8(BACKOFF_KIND, BACKOFF_KINDS.indexOf(backoff.kind));
  view.setUint8(JITTER, JITTERS.indexOf(backoff.jitter));
  view.setUint8(LEVELS, fields.levels);
  view.setUint32(36 - SHAPE_AT, backoff.baseMs, true);
  view.setUint32(40 - SHAPE_AT, backoff.maxMs, true);
  view.setUint8(NAMES, queue.length);
  bytes.set(queue, NAMES + 1);
  view.setUint8(NAMES + 1 + queue.length, name.length);
  bytes.set(name, NAMES + 2 + queue.length);
  if (backoffName !== undefined) {
    const at = NAMES + 2 + queue.length + name.length;
    view.setUint8(at, backoffName.length);
    bytes.set(backoffName, at + 1);
  }
  return bytes;
}

/** @throws RecordError */
export function decodeTemplate(bytes: Uint8Array): ShapeFields {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const text = asBuffer(bytes);
  const kind = BACKOFF_KINDS[view.getUint8(BACKOFF_KIND)];
  const jitter = JITTERS[view.getUint8(JITTER)];
  if (kind === undefined || jitter === undefined) {
    throw new RecordError(
      `has an unknown backoff kind or jitter (kind ${bytes[BACKOFF_KIND]}, jitter ${bytes[JITTER]})`,
    );
  }
  const queueEnd = NAMES + 1 + bytes[NAMES]!;
  const nameEnd = queueEnd + 1 + bytes[queueEnd]!;
  return {
    queue: text.toString('utf8', NAMES + 1, queueEnd),
    name: text.toString('utf8', queueEnd + 1, nameEnd),
    maxAttempts: view.getUint32(POLICY_AT, true) || null,
    backoff: {
      kind,
      jitter,
      baseMs: view.getUint32(36 - SHAPE_AT, true),
      maxMs: view.getUint32(40 - SHAPE_AT, true),
      ...(bytes[BACKOFF_KIND] === BACKOFF_NAMED ? { name: text.toString('utf8', nameEnd + 1) } : {}),
    },
    levels: view.getUint8(LEVELS),
  };
}
