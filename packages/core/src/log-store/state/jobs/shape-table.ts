import type { Backoff, Retention } from '@holdfast/contract';
import { retentionOf } from '@holdfast/contract/rules';
import {
  BACKOFF_KIND_AT,
  BACKOFF_NAMED,
  ENCODING_AT,
  NAMES_AT,
  namesEnd,
  SHAPE_AT,
} from '../records/enqueue-record.js';
import { asBuffer, type RecordBody, RecordError } from '../records/record-body.js';
import { type Lane, QueueLanes } from '../scheduling/lane.js';
import type { JobColumns } from './job-columns.js';

/** A shape is what similar jobs share: queue, name and retry policy. It does not include the priority. */
export interface ShapeFields {
  readonly queue: string;
  readonly name: string;
  readonly maxAttempts: number | null;
  readonly backoff: Backoff;
}

/** An interned shape. */
export interface Shape extends ShapeFields {
  /** Reused for another shape after this one is evicted. */
  readonly index: number;
  readonly hash: number;
  /** The number of jobs with this shape. */
  jobs: number;
  readonly lane: Lane;
  /**
   * The ENQUEUE bytes from the priority to the end of the names, with priority, encoding and optionsBytes set to zero.
   */
  readonly template: Uint8Array;
  /** The words that identify the shape. See `wordOf`. */
  readonly words: readonly number[];
}

const POLICY_AT = 28 - SHAPE_AT;
const ENCODING = ENCODING_AT - SHAPE_AT;
const OPTIONS_BYTES = 44 - SHAPE_AT;
const NAMES = NAMES_AT - SHAPE_AT;
const BACKOFF_KIND = BACKOFF_KIND_AT - SHAPE_AT;
const JITTER = BACKOFF_KIND + 1;

/** Indexed by the value stored in the record. */
const BACKOFF_KINDS: readonly Backoff['kind'][] = ['fixed', 'exponential', 'named'];
const JITTERS: readonly Backoff['jitter'][] = ['none', 'full', 'decorrelated'];
const POLICY_WORDS = (OPTIONS_BYTES - POLICY_AT) / 4;
/** 2^32 divided by the golden ratio. */
const HASH_FACTOR = 0x9e3779b1;
const QUICK_HASH_BITS = 9;

/** The number of unused shapes that stay cached, since another job with the same shape is likely to follow. */
const IDLE_SHAPES_MAX = 1000;

/**
 * Interns job shapes and owns the queues. Most jobs share a shape, so each job stores only a shape index. Shapes are
 * identified by their record bytes, so the engine and replay find the same shape, and replay decodes no text for a
 * shape that it has seen.
 *
 * An unused shape can be evicted whenever a new one is interned (see IDLE_SHAPES_MAX). Add the job to a shape before
 * interning another.
 */
export class ShapeTable {
  /** Given to new queues. Change it through `JobIndexes.setRetention`. */
  retention: Retention;
  readonly #columns: JobColumns;
  readonly #queueAdded: ((queue: QueueLanes) => void) | undefined;
  readonly #shapes: (Shape | undefined)[] = [];
  readonly #freeIndexes: number[] = [];
  readonly #byHash = new Map<number, readonly Shape[]>();
  /** Unused shapes, longest unused first. */
  readonly #idle = new Set<Shape>();
  readonly #queues = new Map<string, QueueLanes>();
  /** A sorted list of the queues, updated lazily by `queuesAfter`. */
  readonly #queuesByName: QueueLanes[] = [];
  /** A direct-mapped lookup cache, indexed by `quickHash`. */
  readonly #recent = new Array<Shape | undefined>(2 ** QUICK_HASH_BITS).fill(undefined);

  constructor(columns: JobColumns, retention: Retention, queueAdded?: (queue: QueueLanes) => void) {
    this.#columns = columns;
    this.retention = retention;
    this.#queueAdded = queueAdded;
  }

  at(index: number): Shape {
    return this.#shapes[index]!;
  }

  /** False once the shape has been evicted. */
  has(shape: Shape): boolean {
    return this.#shapes[shape.index] === shape;
  }

  /** The number of shapes in memory, including unused ones. */
  get size(): number {
    return this.#shapes.length - this.#freeIndexes.length;
  }

  addJobs(shape: Shape, jobs: number): void {
    if (shape.jobs === 0) this.#idle.delete(shape);
    shape.jobs += jobs;
  }

  removeJob(shape: Shape): void {
    if (--shape.jobs === 0) this.#markIdle(shape);
  }

  queue(name: string): QueueLanes | undefined {
    return this.#queues.get(name);
  }

  queueFor(name: string): QueueLanes {
    let queue = this.#queues.get(name);
    if (queue === undefined) {
      queue = new QueueLanes(name, this.#columns, retentionOf(this.retention, name));
      this.#queues.set(name, queue);
      this.#queueAdded?.(queue);
    }
    return queue;
  }

  queues(): Iterable<QueueLanes> {
    return this.#queues.values();
  }

  /** Up to `limit` queues whose names sort after `after`, in name order. */
  queuesAfter(after: string, limit: number): readonly QueueLanes[] {
    const byName = this.#queuesByName;
    if (byName.length < this.#queues.size) {
      // Queues are never deleted, so the ones missing from the list are the newest.
      for (const queue of [...this.#queues.values()].slice(byName.length)) byName.push(queue);
      byName.sort((one, other) => (one.name < other.name ? -1 : 1));
    }
    const from = firstAfter(byName, after);
    return byName.slice(from, from + limit);
  }

  intern(fields: ShapeFields): Shape {
    const template = encodeTemplate(fields);
    return this.internBytes(new DataView(template.buffer), 0, template.length);
  }

  /** Interns the shape of an ENQUEUE or REPLACE body. @throws RecordError */
  internRecord(body: RecordBody): Shape {
    const from = body.offset + SHAPE_AT;
    return this.internBytes(body.view, from, namesEnd(body) - from);
  }

  /** Interns the template at `from`, ignoring its priority, encoding and optionsBytes. @throws RecordError */
  internBytes(view: DataView, from: number, length: number): Shape {
    const known = this.known(view, from, length);
    if (known !== undefined) return known;
    const hash = hashOf(view, from, length);
    const shape = this.#add(new Uint8Array(view.buffer, view.byteOffset + from, length).slice(), hash);
    this.#byHash.set(hash, [...(this.#byHash.get(hash) ?? []), shape]);
    this.#markIdle(shape);
    return shape;
  }

  /** Like `internBytes`, but never creates a shape and therefore never evicts one. */
  known(view: DataView, from: number, length: number): Shape | undefined {
    const recent = this.#recent[quickHash(view, from, length)];
    return recent !== undefined && sameShape(recent, view, from, length) ? recent : this.#find(view, from, length);
  }

  #find(view: DataView, from: number, length: number): Shape | undefined {
    const found = this.#byHash.get(hashOf(view, from, length))?.find((shape) => sameShape(shape, view, from, length));
    this.#recent[quickHash(view, from, length)] = found;
    return found;
  }

  #markIdle(shape: Shape): void {
    this.#idle.add(shape);
    if (this.#idle.size <= IDLE_SHAPES_MAX) return;
    const [oldest] = this.#idle;
    this.#forget(oldest!);
  }

  #forget(shape: Shape): void {
    this.#idle.delete(shape);
    this.#shapes[shape.index] = undefined;
    this.#freeIndexes.push(shape.index);
    const others = this.#byHash.get(shape.hash)!.filter((other) => other !== shape);
    if (others.length === 0) this.#byHash.delete(shape.hash);
    else this.#byHash.set(shape.hash, others);
    const { template } = shape;
    this.#recent[quickHash(new DataView(template.buffer), 0, template.length)] = undefined;
    const { lane } = shape;
    if (--lane.shapes === 0) lane.queue.dropLane(lane);
  }

  #add(template: Uint8Array, hash: number): Shape {
    template.fill(0, 0, POLICY_AT);
    template.fill(0, ENCODING, ENCODING + 2);
    template.fill(0, OPTIONS_BYTES, NAMES);
    const fields = decodeTemplate(template);
    const lane = this.queueFor(fields.queue).laneFor(fields.name);
    lane.shapes++;
    const index = this.#freeIndexes.pop() ?? this.#shapes.length;
    const { maxAttempts, backoff } = fields;
    const view = new DataView(template.buffer);
    const words = Array.from({ length: wordCount(template.length) }, (_, at) => wordOf(view, 0, template.length, at));
    // Use the lane's strings, so that all its shapes share them.
    const shape = {
      queue: lane.queue.name,
      name: lane.name,
      maxAttempts,
      backoff,
      index,
      hash,
      jobs: 0,
      lane,
      template,
      words,
    };
    this.#shapes[index] = shape;
    return shape;
  }
}

/** The index of the first queue whose name sorts after `name`. */
function firstAfter(byName: readonly QueueLanes[], name: string): number {
  let from = 0;
  let end = byName.length;
  while (from < end) {
    const middle = (from + end) >>> 1;
    if (byName[middle]!.name <= name) from = middle + 1;
    else end = middle;
  }
  return from;
}

/** An unrolled comparison of the words from `wordOf`. Replay runs it for every job. */
function sameShape({ template, words }: Shape, view: DataView, from: number, length: number): boolean {
  if (template.length !== length) return false;
  const last = words.length - 1;
  const policyAt = from + POLICY_AT;
  let differing =
    (words[0]! ^ view.getInt32(policyAt, true)) |
    (words[1]! ^ view.getUint16(policyAt + 4, true)) |
    (words[2]! ^ view.getInt32(policyAt + 8, true)) |
    (words[3]! ^ view.getInt32(policyAt + 12, true)) |
    (words[last]! ^ lastWord(view, from, length));
  for (let index = POLICY_WORDS, at = from + NAMES; index < last; index++, at += 4) {
    differing |= words[index]! ^ view.getInt32(at, true);
  }
  return differing === 0;
}

/** A cheap hash of the first and last bytes of the names, which distinguishes most of an application's shapes. */
function quickHash(view: DataView, from: number, length: number): number {
  const ends = (view.getUint16(from + NAMES, true) << 16) | view.getUint16(from + length - 2, true);
  return Math.imul(ends ^ (length << 3), HASH_FACTOR) >>> (32 - QUICK_HASH_BITS);
}

function hashOf(view: DataView, from: number, length: number): number {
  let hash = 0;
  for (let index = wordCount(length) - 1; index >= 0; index--) {
    hash = Math.imul(hash ^ wordOf(view, from, length, index), HASH_FACTOR);
    hash ^= hash >>> 15;
  }
  return hash;
}

function wordCount(length: number): number {
  return POLICY_WORDS + ((length - NAMES + 3) >> 2);
}

/** One 32-bit word of the bytes that identify a template: first the retry policy, then the names. */
function wordOf(view: DataView, from: number, length: number, index: number): number {
  if (index < POLICY_WORDS) {
    const at = POLICY_AT + 4 * index;
    return at === BACKOFF_KIND ? view.getUint16(from + at, true) : view.getInt32(from + at, true);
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
  };
}
