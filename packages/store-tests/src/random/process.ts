import { AssertionError } from 'node:assert';
import { type ClaimRequest, type JobStore, type LeasedJob, StoreFailedError, StoreFullError } from '@holdfast/contract';
import { backgroundTasksOf, STORE_LIMITS } from '@holdfast/contract/internal';
import {
  type ChunkContext,
  createWorker,
  type FlowContext,
  Flows,
  type Job,
  Queue,
  type StepContext,
  type Worker,
} from '@holdfast/core';
import { followerTimeOf, ROOT_DEFAULTS } from '@holdfast/core/internal';
import { VirtualClock } from '@holdfast/testing';
import { CHUNKED_NAME, LEASE_MS, QUEUES, type Scenario } from './scenario.js';
import { deferredStore, type PendingCall } from './store-calls.js';

/** At least the longest randomized pause of a coordinator, so that its length has no effect on a run. */
const WAKE_MS = 250;

const OVERSIZED_RESULT = 'x'.repeat(STORE_LIMITS.resultBytesMax + 1);

/** The detail of the store failures that a feature injects. */
export const OUTAGE = 'The test has cut the connection.';

export interface ProcessParts {
  readonly name: string;
  readonly connection: JobStore;
  readonly nowMs: number;
  readonly options: Scenario['worker'];
  readonly root: Scenario['root'];
  readonly chunk: Scenario['chunk'];
  onHandlerCall(jobs: readonly Job[]): void;
  onHandler(job: Job, context: FlowContext): Promise<void>;
  handle(context: StepContext): Promise<unknown>;
  losesResult(job: Pick<Job, 'id'>): boolean;
  onError(error: unknown): void;
}

/**
 * A simulated process with a real worker, coordinator and scheduler. Its store calls, timers, notifications and
 * handlers all wait for the test, which can therefore freeze or kill it between any two calls.
 */
export class Process {
  readonly name: string;
  /** The real store, which executes `calls`. */
  readonly connection: JobStore;
  readonly store: JobStore;
  readonly flows: Flows;
  readonly clock: VirtualClock;
  readonly worker: Worker;
  readonly calls = new Set<PendingCall>();
  /** Each function ends a running handler, with an error or successfully. */
  readonly handlers: ((error?: Error) => void)[] = [];
  /** The job name of each running handler call, by the token of its first job. */
  readonly handlerCalls = new Map<string, string>();
  /** The tokens of the handlers that have returned after their signals were aborted. */
  readonly returnedAfterAbort = new Set<string>();
  isFrozen = false;
  /** The waiting long polls, each with the function that stops its wait. */
  readonly #claims = new Map<PendingCall, () => void>();
  readonly #listeners = new Set<() => void>();
  readonly #onError: (error: unknown) => void;

  constructor(parts: ProcessParts) {
    const { name, connection, nowMs, options, root, chunk, onHandlerCall, onHandler, handle, onError } = parts;
    const onCall = (call: PendingCall) => (isLongPoll(call) ? this.#addLongPoll(call) : this.calls.add(call));
    const store = deferredStore(connection, onCall, this.#listeners);
    const clock = new VirtualClock({ wallMs: nowMs });
    followerTimeOf(store).clock = clock;
    const returnedBy = (job: Job) => (parts.losesResult(job) ? OVERSIZED_RESULT : resultOf(job));
    const begin = async (jobs: readonly Job[], contextOf: (job: Job) => FlowContext) => {
      const { token, defer } = contextOf(jobs[0]!) as StepContext;
      this.handlerCalls.set(token, jobs[0]!.name);
      defer(() => this.handlerCalls.delete(token));
      onHandlerCall(jobs);
      await Promise.all(jobs.map((job) => onHandler(job, contextOf(job))));
    };
    // The first job's error is thrown for the whole chunk. The others end separately.
    const handleChunk = async (jobs: Job[], { of }: ChunkContext) => {
      await begin(jobs, of).catch(onError);
      await this.work();
      return jobs.map((job, index) => (index === 0 ? returnedBy(job) : this.work().then(() => returnedBy(job))));
    };
    const handler = async (job: Job, context: StepContext) => {
      await begin([job], () => context).catch(onError);
      // Applications pass copies of the context to their services.
      await handle({ ...context }).catch((error) => {
        if (error instanceof AssertionError) onError(error);
        throw error;
      });
      if (context.signal.aborted) this.returnedAfterAbort.add(context.token);
      return returnedBy(job);
    };
    this.name = name;
    this.connection = connection;
    this.store = store;
    this.clock = clock;
    this.flows = new Flows({ store, clock });
    this.worker = createWorker({
      store,
      clock,
      name,
      queue: QUEUES,
      handler,
      ...(chunk && { chunks: { [CHUNKED_NAME]: { ...chunk, handler: handleChunk } } }),
      concurrency: 100,
      leaseMs: LEASE_MS,
      ...options,
      ...{ [ROOT_DEFAULTS]: root },
    });
    this.worker.on('error', ({ error, during, job }) => {
      const isLostResult = during === 'result' && parts.losesResult(job!);
      if (!(error instanceof StoreFullError || isOutage(error) || isLostResult)) onError(error);
    });
    // Generated handlers make the mistakes that these warnings are about.
    Object.assign(backgroundTasksOf(store).logger, { warn() {} });
    this.#onError = onError;
  }

  queue(name: string): Queue {
    return new Queue(name, { store: this.store });
  }

  /** Stands for the work of a handler or a step, which lasts until the test ends it through `handlers`. */
  work(): Promise<void> {
    return new Promise((resolve, reject) => this.handlers.push((error) => (error ? reject(error) : resolve())));
  }

  /** Starts a task that uses this process's store. It never ends if the process is killed first. */
  spawn(task: () => Promise<unknown>): void {
    task().catch((error) => isOutage(error) || this.#onError(error));
  }

  /** Lets the worker's long poll try once. */
  claim(narrowing: Partial<ClaimRequest> = {}): void {
    const [first] = this.#claims;
    if (first === undefined) return;
    const [claim, stopWaiting] = first;
    stopWaiting();
    this.calls.add({
      method: 'claim',
      args: [narrowed(claim.args[0] as ClaimRequest, narrowing)],
      respond: (jobs: LeasedJob[]) => (jobs.length > 0 ? claim.respond(jobs) : this.#addLongPoll(claim)),
    });
  }

  #addLongPoll(claim: PendingCall): void {
    const { signal } = claim.args[0] as ClaimRequest;
    const stopWaiting = (): void => {
      this.#claims.delete(claim);
      signal?.removeEventListener('abort', end);
    };
    const end = (): void => {
      stopWaiting();
      claim.respond([]);
    };
    this.#claims.set(claim, stopWaiting);
    if (signal?.aborted) end();
    else signal?.addEventListener('abort', end);
  }

  /** Makes the timers up to `nowMs` due, and notifies the background loops that entries may have changed. */
  wake(nowMs: number): void {
    this.clock.stall(Math.max(WAKE_MS, nowMs - this.clock.now()));
    this.clock.setWall(nowMs - this.clock.now());
    for (const listener of this.#listeners) listener();
  }
}

/** The signal is left out, because the model does not see a store release the jobs of an aborted claim. */
function narrowed({ signal: _, ...request }: ClaimRequest, narrowing: Partial<ClaimRequest>): ClaimRequest {
  const { queues = request.queues, limit = request.limit, names } = narrowing;
  const isUnnamed = request.names === undefined && request.exceptNames === undefined;
  return { ...request, queues, limit: Math.min(limit, request.limit), ...(isUnnamed && names && { names }), waitMs: 0 };
}

/** Another process can move a job between its choice and an action of its queue, which is then rejected. */
export async function unlessTransferred(action: Promise<unknown>): Promise<void> {
  await action.catch((error: Error) => {
    if (!error.message.includes('was given a job of the queue')) throw error;
  });
}

function isOutage(error: unknown): boolean {
  return error instanceof StoreFailedError && error.detail === OUTAGE;
}

function isLongPoll({ method, args }: PendingCall): boolean {
  return method === 'claim' && Boolean((args[0] as ClaimRequest).waitMs);
}

export function resultOf({ id }: Pick<Job, 'id'>): string {
  return `the result of ${id}`;
}
