import { CancelJob } from '@holdfast/contract';
import { isError } from '../errors/error-cause.js';
import { isCausedByAbort, isUnrecoverable } from '../errors/handler-errors.js';
import { attributeToChunk, toJobError } from '../errors/job-error.js';
import { CallContext } from './chunk-context.js';
import { finalItems } from './chunk-results.js';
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
      return await results.get(job);
    } catch (thrown) {
      // The shared signal has the reason of only one job.
      const error = run.aborted !== undefined && isCausedByAbort(thrown, this.#context?.aborted) ? run.aborted : thrown;
      await this.#context?.onJobError?.(job, run, error);
      throw error;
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
      const { length } = context.jobsInOrder();
      const error = sharedError(thrown, length);
      attributeToChunk(error, length);
      throw error;
    }
    const jobs = context.jobsInOrder();
    const results = finalItems(returned, context.ownItems, jobs.length);
    return new Map(jobs.map((job, index) => [job, results[index]]));
  }
}

/** Any one job may have caused the error, so it must not end the jobs that have attempts left. */
function sharedError(thrown: unknown, count: number): unknown {
  if (count === 1 || !(isUnrecoverable(thrown) || thrown instanceof CancelJob)) return thrown;
  const { class: name, message } = toJobError(thrown);
  return new Error(`A chunk of ${count} jobs failed with ${name}: ${message}`, { cause: thrown });
}
