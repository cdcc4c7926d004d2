import { InvalidArgumentError, type JobAbortedError, type JobId } from '@holdfast/contract';
import type { ChunkContext, FlowContext, JobContext } from './handler.js';
import type { LeaseRenewer } from './lease-renewer.js';
import type { RunningJob } from './running-job.js';

/** The context of a handler of chunks. For wrappers of handlers it is also a `JobContext`, with the first job's token. */
export class CallContext implements ChunkContext, JobContext {
  readonly worker: string;
  readonly token: string;
  readonly attempt: number;
  readonly #runs: readonly RunningJob[];
  readonly #leases: LeaseRenewer;
  #byId: ReadonlyMap<JobId, RunningJob> | undefined;
  /** Created lazily, because it needs the signal of every job. */
  #controller: AbortController | undefined;

  /** @param runs must not be empty */
  constructor(runs: readonly RunningJob[], leases: LeaseRenewer) {
    ({ worker: this.worker, token: this.token, attempt: this.attempt } = runs[0]!);
    this.#runs = runs;
    this.#leases = leases;
  }

  /** The reason of the signal. */
  get aborted(): JobAbortedError | undefined {
    const isOver = this.#runs.every((run) => run.aborted !== undefined || !run.working);
    if (!isOver) return undefined;
    return this.#controller?.signal.reason ?? this.#runs.find((run) => run.aborted !== undefined)?.aborted;
  }

  get signal(): AbortSignal {
    if (this.#controller !== undefined) return this.#controller.signal;
    const controller = new AbortController();
    this.#controller = controller;
    const follow = (reason: JobAbortedError | undefined): void => {
      if (this.aborted !== undefined) controller.abort(reason);
    };
    for (const run of this.#runs) run.signal.addEventListener('abort', () => follow(run.aborted));
    follow(this.aborted);
    return controller.signal;
  }

  // The methods are properties, so that handlers can destructure them.
  readonly extend = async (leaseMs?: number): Promise<void> => {
    await this.#leases.extend(this.#runs, leaseMs);
    if (this.aborted !== undefined && !this.#runs.some((run) => run.working)) throw this.aborted;
  };

  readonly progress = (value: unknown): void => {
    for (const run of this.#runs) run.progress(value);
  };

  readonly log = (line: string): void => {
    for (const run of this.#runs) run.log(line);
  };

  readonly of = (job: { readonly id: JobId }): FlowContext => {
    this.#byId ??= new Map(this.#runs.map((run) => [run.leased.id, run]));
    const run = this.#byId.get(job?.id);
    if (run === undefined) throw new InvalidArgumentError('job.id', job?.id, 'the id of a job in this chunk');
    return run;
  };

  /** Throws the error that says why a chunk has no steps. */
  get step(): unknown {
    return this.#runs[0]!.step;
  }
}
