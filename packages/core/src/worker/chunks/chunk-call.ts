import { CancelJob, type Clock, JobTimeoutError } from '@holdfast/contract';
import { SerialQueue } from '@holdfast/contract/internal';
import { isError, readOr } from '../../errors/error-cause.js';
import { isCausedByAbort, isUnrecoverable } from '../../errors/handler-errors.js';
import { attributeToChunk, toJobError } from '../../errors/job-error.js';
import { orAborted } from '../../runtime/abort-listener.js';
import { ABORT_MS, endsWithin } from '../../runtime/delays.js';
import type { RunParts } from '../attempts/run-job.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { ChunkHandler, Job } from '../handlers/handler.js';
import { contextOf } from '../handlers/handler-context.js';
import { isFailure } from '../outcomes/outcome.js';
import { CallContext } from './chunk-context.js';
import { finalItems } from './chunk-results.js';

type Results = ReadonlyMap<Job, unknown>;

/**
 * One call of a handler of chunks. Each job has an ordinary attempt, in which `join` takes the place of the handler.
 * The call begins when every attempt has either joined or ended, for example with an invalid payload.
 */
export class ChunkCall {
  readonly runs: readonly RunningJob[];
  readonly #clock: Clock;
  readonly #expected: Set<RunningJob>;
  readonly #jobs = new Map<RunningJob, Job>();
  readonly #results: Promise<Results>;
  readonly #reports = new SerialQueue();
  #begin!: () => void;
  #context: CallContext | undefined;
  /** What the handler has thrown for several jobs. */
  #shared: { readonly error: unknown } | undefined;

  constructor(runs: readonly RunningJob[], handler: ChunkHandler, parts: RunParts) {
    this.runs = runs;
    this.#clock = parts.clock;
    this.#expected = new Set(runs);
    this.#results = new Promise((resolve) => {
      this.#begin = () => resolve(this.#call(handler, parts));
    });
  }

  get isCutShort(): boolean {
    return this.#context?.isCutShort ?? false;
  }

  /** Whether another job of the chunk may have caused this failure. */
  isShared(thrown: unknown): boolean {
    if (this.#shared !== undefined && this.#shared.error === thrown) return true;
    return this.#jobs.size > 1 && readOr(false, () => thrown instanceof JobTimeoutError);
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
      await this.#reportFailure(job, run, error);
      throw error;
    }
  }

  stopExpecting(run: RunningJob): void {
    if (this.#expected.delete(run) && this.#expected.size === 0) this.#begin();
  }

  /** Jobs are reported one at a time, because the wrapper may hold a resource such as a connection. */
  async #reportFailure(job: Job, run: RunningJob, error: unknown): Promise<void> {
    const report = this.#context?.onJobError;
    if (report === undefined || !isFailure(error, run.aborted)) return;
    const reported = this.#reports.take(async () => {
      if (run.working) await report(job, contextOf(run), error);
    });
    // The wait must neither turn the job's error into a timeout, nor make a job that has timed out a runaway.
    if (run.aborted === undefined) await orAborted(reported, run.signal).catch(() => {});
    else await endsWithin(this.#clock, ABORT_MS / 2, reported);
  }

  async #call(handler: ChunkHandler, { leases, runInContext }: RunParts): Promise<Results> {
    const runs = this.runs.filter((run) => this.#jobs.has(run) && run.aborted === undefined);
    if (runs.length === 0) return new Map();
    const joined = runs.map((run) => this.#jobs.get(run)!);
    const context = new CallContext(runs, leases, joined);
    this.#context = context;
    let returned: unknown;
    try {
      returned = await runInContext(() => handler(context.jobs, context), runs[0]!.slot);
      if (isError(returned)) throw returned;
    } catch (thrown) {
      const { length } = context.jobsInOrder();
      const error = sharedError(thrown, length);
      attributeToChunk(error, length);
      if (length > 1) this.#shared = { error };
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
