import { AssertionError } from 'node:assert';
import { inspect } from 'node:util';
import type { JobId, MetaOptions, NewJob } from '@holdfast/contract';
import { matchesPart } from './matches-part.js';

/** A job as it was enqueued, with its options and decoded payload. */
export interface EnqueuedJob extends Omit<NewJob, 'payload' | 'levels' | 'meta'>, MetaOptions {
  readonly id: JobId;
  readonly payload: unknown;
}

/**
 * A pattern for enqueued jobs. Objects match if the given properties match; arrays must match item by item. Jest and
 * Vitest matchers such as `expect.any(Date)` work at any depth.
 */
export type ExpectedJob = { readonly [Field in keyof EnqueuedJob]?: unknown };

const SHOWN_MAX = 20;

/**
 * Records enqueued jobs in order and asserts on them. Failures throw Node's `AssertionError`, so any test runner works.
 */
export class EnqueuedJobs {
  #jobs: EnqueuedJob[] = [];

  /** Records a job. */
  add(job: EnqueuedJob): void {
    this.#jobs.push(job);
  }

  /** Forgets all recorded jobs. */
  clear(): void {
    this.#jobs = [];
  }

  /** Returns the recorded jobs that match a pattern, in order. */
  all(expected: ExpectedJob = {}): EnqueuedJob[] {
    return this.#jobs.filter((job) => matchesPart(job, expected));
  }

  /**
   * Returns the matching jobs.
   * @throws AssertionError unless there are exactly `times`, or at least one if `times` is omitted
   */
  expect(expected: ExpectedJob, times?: number): EnqueuedJob[] {
    const found = this.all(expected);
    if (times === undefined ? found.length > 0 : found.length === times) return found;
    const wanted = times === undefined ? 'A job' : times === 0 ? 'No job' : times === 1 ? '1 job' : `${times} jobs`;
    const actual = found.length === 1 ? '1 was' : `${found.length} were`;
    throw new AssertionError({
      message: `${wanted} like ${show(expected)} should have been enqueued, but ${actual}. ${this.#list()}`,
      actual: this.#jobs,
      expected,
      operator: 'expectEnqueued',
    });
  }

  #list(): string {
    if (this.#jobs.length === 0) return 'Nothing was enqueued at all.';
    const shown = this.#jobs.slice(-SHOWN_MAX).map(({ id: _, ...job }) => `  ${show(job)}`);
    const title = shown.length < this.#jobs.length ? `The last ${shown.length} of ${this.#jobs.length}` : 'Enqueued';
    return `${title}:\n${shown.join('\n')}`;
  }
}

function show(value: unknown): string {
  return inspect(value, { depth: 6, breakLength: Number.POSITIVE_INFINITY });
}
