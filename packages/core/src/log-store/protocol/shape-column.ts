import { invariant } from '../../runtime/invariant.js';
import type { JobShape, ShapeColumn } from '../engine/engine-calls.js';
import { Uint32Column } from './number-columns.js';

/** Collects shapes. They are compared by identity, so callers intern them first (see `ShapeInterner`). */
export class ShapeColumnWriter {
  #shapes: JobShape[] = [];
  readonly #places = new Uint32Column();
  #placeOf = new Map<JobShape, number>();
  #last: JobShape | undefined;
  #lastPlace = 0;

  add(shape: JobShape): void {
    if (shape !== this.#last) this.#find(shape);
    this.#places.push(this.#lastPlace);
  }

  truncate(count: number): void {
    this.#places.truncate(count);
  }

  /** Returns the column and resets the writer. */
  take(): ShapeColumn {
    const shapes = this.#shapes;
    const column = shapes.length > 1 ? { shapes, places: this.#places.take() } : { shapes };
    this.#places.truncate(0);
    this.#shapes = [];
    this.#placeOf = new Map();
    this.#last = undefined;
    return column;
  }

  #find(shape: JobShape): void {
    let place = this.#placeOf.get(shape);
    if (place === undefined) {
      place = this.#shapes.push(shape) - 1;
      this.#placeOf.set(shape, place);
    }
    this.#last = shape;
    this.#lastPlace = place;
  }
}

export function shapeAt(column: ShapeColumn, index: number): JobShape {
  const shape = column.shapes[column.places?.[index] ?? 0];
  invariant(shape !== undefined, 'every job has a shape');
  return shape;
}

const SHAPES_KEPT = 1000;

/**
 * Maps equal shapes to one object, so that they can be compared by identity. The cache is cleared when full, which only
 * causes some shapes to be created again.
 */
export class ShapeInterner {
  readonly #shapes = new Map<string, JobShape>();

  /** Returns the known object that equals `shape`, or else `shape`. */
  intern(shape: JobShape): JobShape {
    const { queue, name, priority, maxAttempts, backoff, levels } = shape;
    const policy = `${priority} ${maxAttempts} ${backoff.kind} ${backoff.jitter} ${backoff.baseMs} ${backoff.maxMs}`;
    const key = `${queue.length}:${name.length}:${queue}${name}\n${levels} ${policy} ${backoff.name ?? ''}`;
    const known = this.#shapes.get(key);
    if (known !== undefined) return known;
    if (this.#shapes.size >= SHAPES_KEPT) this.#shapes.clear();
    this.#shapes.set(key, shape);
    return shape;
  }
}
