import { invariant } from '../../runtime/invariant.js';
import type { RunningJob } from '../attempts/running-job.js';

/**
 * An unordered list of a worker's runs. It is not a Set because, at thousands of changes a second, V8 keeps a Set's
 * removed entries, and their jobs, alive until the next major garbage collection.
 */
export class RunList implements Iterable<RunningJob> {
  readonly #runs: RunningJob[] = [];

  get size(): number {
    return this.#runs.length;
  }

  add(run: RunningJob): void {
    run.index = this.#runs.push(run) - 1;
  }

  /** Moves the last run into the gap. */
  delete(run: RunningJob): void {
    invariant(this.#runs[run.index] === run, 'a run is removed once, from the list that it is in');
    const last = this.#runs.pop()!;
    if (last === run) return;
    this.#runs[run.index] = last;
    last.index = run.index;
  }

  [Symbol.iterator](): Iterator<RunningJob> {
    return this.#runs.values();
  }
}
