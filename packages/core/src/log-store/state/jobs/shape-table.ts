import type { Backoff, Retention } from '@holdfast/contract';
import { retentionOf } from '@holdfast/contract/internal';
import { LruMap } from '../../../runtime/lru-map.js';
import { HashIndex, NO_NUMBER } from '../collections/hash-index.js';
import { namesEnd, SHAPE_AT } from '../records/enqueue-record.js';
import type { RecordBody } from '../records/record-body.js';
import { QueueLanes } from '../scheduling/lane.js';
import type { JobColumns } from './job-columns.js';
import {
  decodeTemplate,
  encodeTemplate,
  hashOf,
  packTemplate,
  QUICK_HASH_BITS,
  quickHash,
  Shape,
  type ShapeFields,
} from './shape.js';

/** The number of unused shapes that stay cached, since another job with the same shape is likely to follow. */
const IDLE_SHAPES_MAX = 1000;
const SHARED_BACKOFFS_MAX = 100;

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
  /** Holds each shape's index plus one. */
  readonly #byHash = new HashIndex();
  /** Lets shapes with equal backoffs share one object. */
  readonly #backoffs = new LruMap<string, Backoff>(SHARED_BACKOFFS_MAX);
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

  /** A lower bound on the number of names among the queue's jobs. */
  namesInUse(queue: QueueLanes): number {
    return queue.lanes - this.#idle.size;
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
    return this.known(view, from, length) ?? this.#add(view, from, length);
  }

  /** Like `internBytes`, but never creates a shape and therefore never evicts one. */
  known(view: DataView, from: number, length: number): Shape | undefined {
    const recent = this.#recent[quickHash(view, from, length)];
    return recent?.isAt(view, from, length) ? recent : this.#find(view, from, length);
  }

  #find(view: DataView, from: number, length: number): Shape | undefined {
    const isMatch = (number: number): boolean => this.at(number - 1).isAt(view, from, length);
    const number = this.#byHash.find(hashOf(view, from, length), { isMatch });
    const found = number === NO_NUMBER ? undefined : this.at(number - 1);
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
    this.#byHash.remove(shape.hash, shape.index + 1);
    const recentAt = this.#recent.indexOf(shape);
    if (recentAt >= 0) this.#recent[recentAt] = undefined;
    const { lane } = shape;
    if (--lane.shapes === 0) lane.queue.dropLane(lane);
  }

  #add(view: DataView, from: number, length: number): Shape {
    const { queue, name, maxAttempts, backoff } = decodeTemplate(
      new Uint8Array(view.buffer, view.byteOffset + from, length),
    );
    const lane = this.queueFor(queue).laneFor(name);
    lane.shapes++;
    const index = this.#freeIndexes.pop() ?? this.#shapes.length;
    const hash = hashOf(view, from, length);
    const shape = new Shape(index, hash, packTemplate(view, from, length), lane, maxAttempts, this.#shared(backoff));
    this.#shapes[index] = shape;
    this.#byHash.add(hash, index + 1);
    this.#markIdle(shape);
    return shape;
  }

  #shared(backoff: Backoff): Backoff {
    const key = JSON.stringify(backoff);
    const known = this.#backoffs.get(key);
    if (known === undefined) this.#backoffs.set(key, backoff, 1);
    return known ?? backoff;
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
