import { encodeTemplate, type Shape } from '../../state/jobs/shape.js';
import type { ShapeTable } from '../../state/jobs/shape-table.js';
import type { JobShape } from '../engine-calls.js';

/** Cached `JobShape` objects per table shape, one for each priority. */
const PRIORITIES_MAX = 64;
/** Table shapes for which `JobShape` objects are cached. */
const GIVEN_MAX = 1000;

/** The `JobShape` objects returned for one table shape. `byPriority` is created when there is a second one. */
interface Given {
  readonly shape: Shape;
  last: JobShape;
  byPriority: Map<number, JobShape> | undefined;
}

/** Maps between the `JobShape` objects of calls and the table's shapes. Lookups by identity avoid comparing fields. */
export class ShapeCache {
  readonly #table: ShapeTable;
  readonly #onInterned: ((shape: Shape) => void) | undefined;
  readonly #known = new WeakMap<JobShape, Shape>();
  readonly #templates = new WeakMap<JobShape, Uint8Array>();
  #lastTaken: JobShape | undefined;
  #lastShape: Shape | undefined;
  /** Keyed by shape index. Cleared when full, which only causes some objects to be created again. */
  readonly #given = new Map<number, Given>();
  #lastGiven: Given | undefined;

  constructor(table: ShapeTable, onInterned?: (shape: Shape) => void) {
    this.#table = table;
    this.#onInterned = onInterned;
  }

  intern(taken: JobShape): Shape {
    if (taken === this.#lastTaken && this.#lastShape !== undefined && this.#table.has(this.#lastShape)) {
      return this.#lastShape;
    }
    let shape = this.#known.get(taken);
    if (shape === undefined || !this.#table.has(shape)) {
      shape = this.#table.intern(taken);
      this.#known.set(taken, shape);
      this.#onInterned?.(shape);
    }
    this.#lastTaken = taken;
    this.#lastShape = shape;
    return shape;
  }

  /** The encoded shape. Unlike `intern`, this does not create its queue, so the job may still be rejected. */
  templateOf(taken: JobShape): Uint8Array {
    if (taken === this.#lastTaken) return this.#lastShape!.template;
    const known = this.#known.get(taken)?.template ?? this.#templates.get(taken);
    if (known !== undefined) return known;
    const template = encodeTemplate(taken);
    this.#templates.set(taken, template);
    return template;
  }

  /** Returns the same object for the same shape and priority, within the cache limits. */
  give(shape: Shape, priority: number): JobShape {
    const given = this.#lastGiven?.shape === shape ? this.#lastGiven : this.#givenFor(shape, priority);
    this.#lastGiven = given;
    if (given.last.priority !== priority) given.last = this.#ofPriority(given, priority);
    return given.last;
  }

  #givenFor(shape: Shape, priority: number): Given {
    const known = this.#given.get(shape.index);
    if (known?.shape === shape) return known;
    const given = { shape, last: jobShape(shape, priority), byPriority: undefined };
    if (this.#given.size === GIVEN_MAX) this.#given.clear();
    this.#given.set(shape.index, given);
    return given;
  }

  #ofPriority(given: Given, priority: number): JobShape {
    given.byPriority ??= new Map([[given.last.priority, given.last]]);
    const known = given.byPriority.get(priority);
    if (known !== undefined) return known;
    const made = jobShape(given.shape, priority);
    if (given.byPriority.size === PRIORITIES_MAX) given.byPriority.clear();
    given.byPriority.set(priority, made);
    return made;
  }
}

function jobShape({ queue, name, maxAttempts, backoff, levels }: Shape, priority: number): JobShape {
  return { queue, name, priority, maxAttempts, backoff, levels };
}
