import type { Backoff, NewJob } from '@holdfast/contract';
import {
  checkedLevels,
  checkedShape,
  DEFAULT_BACKOFF,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  levelsToStore,
} from '@holdfast/contract/internal';
import type { JobShape } from '../../engine/engine-calls.js';
import { ShapeInterner } from '../../protocol/shape-column.js';

/** The cache is cleared at this size, which only causes shapes to be validated again. */
const NAMES_MAX = 1000;
const SHAPES_PER_NAME = 8;

interface Checked {
  readonly shape: JobShape;
  /** The backoff as the job gave it, without defaults. */
  readonly backoff: Partial<Backoff>;
  /** The object that `backoff` was copied from. Its property names have been validated. */
  readonly given: object;
}

/** Validates job shapes and caches the most recent ones per job name. A name usually has only a few shapes. */
export class CheckedShapes {
  readonly #interner = new ShapeInterner();
  readonly #lastByName = new Map<string, Checked[]>();

  /**
   * @param index Position of the job in its call, for error messages.
   * @throws InvalidJobError
   */
  of(job: NewJob, index: number): JobShape {
    const { queue, name, maxAttempts = DEFAULT_MAX_ATTEMPTS } = job;
    const priority = job.priority ?? DEFAULT_PRIORITY;
    const backoff = job.backoff ?? DEFAULT_BACKOFF;
    const levels = levelsToStore(job);
    for (const last of this.#lastByName.get(name) ?? []) {
      if (
        queue === last.shape.queue &&
        priority === last.shape.priority &&
        maxAttempts === last.shape.maxAttempts &&
        levels === last.shape.levels &&
        sameBackoff(backoff, last.backoff) &&
        (backoff === last.given || hasNoOtherNames(backoff, last.backoff))
      ) {
        return last.shape;
      }
    }
    const checked = checkedShape({ queue, name, priority, maxAttempts, backoff }, index);
    return this.#remember({ ...checked, levels: checkedLevels({ levels }, index) }, backoff);
  }

  #remember(checked: JobShape, given: Partial<Backoff>): JobShape {
    const { name } = checked;
    const shape = this.#interner.intern(checked);
    if (this.#lastByName.size === NAMES_MAX) this.#lastByName.clear();
    const last = this.#lastByName.get(name) ?? [];
    if (last.unshift({ shape, backoff: { ...given }, given }) > SHAPES_PER_NAME) last.pop();
    this.#lastByName.set(name, last);
    return shape;
  }
}

function sameBackoff(one: Partial<Backoff>, other: Partial<Backoff>): boolean {
  return (
    one.kind === other.kind &&
    one.baseMs === other.baseMs &&
    one.maxMs === other.maxMs &&
    one.jitter === other.jitter &&
    one.name === other.name
  );
}

function hasNoOtherNames(given: object, checked: object): boolean {
  for (const name in given) if (!(name in checked)) return false;
  return true;
}
