import { CancelJob, UnrecoverableError } from '@holdfast/contract';
import { describedValue } from '@holdfast/contract/rules';
import { isError } from '../errors/error-cause.js';
import { isCausedByAbort, isUnrecoverable } from '../errors/handler-errors.js';
import { toJobError } from '../errors/job-error.js';
import { CallContext } from './chunk-context.js';
import type { ChunkHandler, Job } from './handler.js';
import type { RunParts } from './run-job.js';
import type { RunningJob } from './running-job.js';

type Results = ReadonlyMap<Job, unknown>;

/**
 * One call of a handler of chunks. Each job has an ordinary attempt, in which `join` takes the place of the handler.
 * The call begins when every attempt has either joined or ended, for example with an invalid payload.
 */
export class ChunkCall {
  readonly runs: readonly RunningJob[];
  readonly #expected: Set<RunningJob>;
  readonly #jobs = new Map<RunningJob, Job>();
  readonly #results: Promise<Results>;
  #begin!: () => void;
  #context: CallContext | undefined;

  constructor(runs: readonly RunningJob[], handler: ChunkHandler, parts: RunParts) {
    this.runs = runs;
    this.#expected = new Set(runs);
    this.#results = new Promise((resolve) => {
      this.#begin = () => resolve(this.#call(handler, parts));
    });
  }

  /** Resolves with the result of this job, or rejects with its error. */
  async join(job: Job, run: RunningJob): Promise<unknown> {
    this.#jobs.set(run, job);
    this.stopExpecting(run);
    try {
      const results = await this.#results.finally(() => this.#context?.throwIfRejected(job));
      if (!results.has(job)) throw run.aborted;
      const result = await results.get(job);
      if (isError(result)) throw result;
      return result;
    } catch (thrown) {
      // The shared signal has the reason of only one job.
      throw run.aborted !== undefined && isCausedByAbort(thrown, this.#context?.aborted) ? run.aborted : thrown;
    }
  }

  stopExpecting(run: RunningJob): void {
    if (this.#expected.delete(run) && this.#expected.size === 0) this.#begin();
  }

  async #call(handler: ChunkHandler, { leases, runInContext }: RunParts): Promise<Results> {
    const runs = this.runs.filter((run) => this.#jobs.has(run) && run.aborted === undefined);
    if (runs.length === 0) return new Map();
    const joined = runs.map((run) => this.#jobs.get(run)!);
    const context = new CallContext(runs, leases, joined);
    this.#context = context;
    let returned: unknown;
    try {
      returned = await runInContext(() => handler(context.jobs, context));
      if (isError(returned)) throw returned;
    } catch (thrown) {
      throw sharedError(thrown, context.jobsInOrder().length);
    }
    const jobs = context.jobsInOrder();
    const results = resultsOf(returned, jobs.length);
    return new Map(jobs.map((job, index) => [job, results[index]]));
  }
}

function resultsOf(returned: unknown, count: number): readonly unknown[] {
  if (returned === undefined || returned === null) return [];
  if (Array.isArray(returned) && returned.length === count) {
    return returned.every(isSettled) ? returned.map(settledValue) : returned;
  }
  const given = Array.isArray(returned) ? `an array of length ${returned.length}` : describedValue(returned);
  // A retry would only repeat the work.
  throw new UnrecoverableError(
    `The handler of a chunk of size ${count}, or an interceptor or filter around it, returned ${given}. ` +
      'Return nothing, or an array with a result or an Error for each job. The work may have been done.',
  );
}

/** Whether the item comes from `Promise.allSettled`. A failure would otherwise be stored as the result of its job. */
function isSettled(item: unknown): item is PromiseSettledResult<unknown> {
  const { status } = Object(item);
  const field = status === 'fulfilled' ? 'value' : status === 'rejected' && 'reason';
  return field !== false && Object.keys(item as object).join() === `status,${field}`;
}

function settledValue(item: PromiseSettledResult<unknown>): unknown {
  return item.status === 'fulfilled' ? item.value : Promise.reject(item.reason);
}

/** Any one job may have caused the error, so it must not end the jobs that have attempts left. */
function sharedError(thrown: unknown, count: number): unknown {
  if (count === 1 || !(isUnrecoverable(thrown) || thrown instanceof CancelJob)) return thrown;
  const { class: name, message } = toJobError(thrown);
  return new Error(`A chunk of ${count} jobs failed with ${name}: ${message}`, { cause: thrown });
}
