import {
  type ActionOrigin,
  type ActionOutcome,
  type BulkTarget,
  type Clock,
  HoldfastError,
  InvalidArgumentError,
  JobAbortedError,
  type JobStore,
  type NamedJobs,
  Snooze,
} from '@holdfast/contract';
import { type BackgroundTask, backgroundTasksOf, storeTime } from '@holdfast/contract/internal';
import { sumOfOutcomes } from '../../flows/flow-actions.js';
import { JobDependencies } from '../../flows/job-dependencies.js';
import { pause } from '../../runtime/delays.js';
import { PassLoop, periodicPass } from '../../runtime/pass-loop.js';
import { startWorker, type Worker } from '../../start-worker.js';
import { isOneJob, JobRetry } from '../../steps/retry/job-retry.js';
import { staleCountsIn } from '../../steps/retry/stale-jobs.js';
import { transferJobs } from '../../steps/transfer-jobs.js';
import type { JobContext } from '../../worker/handlers/handler.js';
import { actionOrigin } from '../audit/acting-person.js';
import { OperatorError } from '../operator-error.js';
import { batchSource, type OperationSlice, resumedRecord, withSkipped } from './bulk-batches.js';
import { type BulkOperations, RUNS_QUEUE } from './bulk-operations.js';
import { eventOf, planRequest } from './bulk-plan.js';
import { withBatch } from './changed-jobs.js';
import { isOver, type OperationRecord } from './operation-record.js';

/** A batch contains as many jobs as the rate allows in this time. It also bounds the delay of a pause or an abort. */
const BATCH_MS = 200;
const BATCH_JOBS_MAX = 1000;
const TASK = 'bulk operations';
const CONCURRENCY = 4;
/** How often an idle process checks for operations abandoned by another process. Equals the default lease. */
const POLL_MS = 30_000;
/** A log directory releases the jobs of a process as soon as it ends, and the check is only a read from memory. */
const LOG_POLL_MS = 1000;
/** Errors that say nothing about the operation, which continues when the store is back or in another process. */
const TRANSIENT_CODES: readonly string[] = ['STORE_CLOSED', 'STORE_FAILED'];

type Change = (jobs: NamedJobs, by: ActionOrigin) => Promise<ActionOutcome>;

interface BulkRunnerOptions {
  readonly clock: Clock;
  readonly warn: (message: string, subject: string) => void;
  /** Called after each batch, even one that failed midway. */
  readonly onChange: () => void;
}

/** Runs bulk operations, including those that another process or an earlier run left unfinished. */
export class BulkRunner {
  readonly #store: JobStore;
  readonly #operations: BulkOperations;
  readonly #options: BulkRunnerOptions;
  readonly #task: BackgroundTask;
  readonly #polls: PassLoop;
  #worker: Worker | undefined;
  #closed = false;

  constructor(store: JobStore, operations: BulkOperations, options: BulkRunnerOptions) {
    this.#store = store;
    this.#operations = operations;
    this.#options = options;
    this.#task = backgroundTasksOf(store).create(TASK);
    const pollMs = store.capabilities.kind === 'log' ? LOG_POLL_MS : POLL_MS;
    const poll = periodicPass(TASK, pollMs, () => this.wakeIfNeeded());
    this.#polls = new PassLoop(poll, { store, clock: options.clock });
  }

  async wakeIfNeeded(): Promise<void> {
    if (this.#worker === undefined && (await this.#operations.hasRuns())) this.wake();
  }

  wake(): void {
    // The operations of a read-only store are run by the process that owns it.
    if (this.#closed || this.#store.capabilities.readOnly !== undefined) return;
    this.#worker ??= this.#startWorker();
  }

  /** An unavailable store does not fail the boot: the next poll tries again. */
  async start(): Promise<void> {
    if (this.#closed || this.#store.capabilities.readOnly !== undefined) return;
    await this.#polls.start();
  }

  async stop(): Promise<void> {
    this.#closed = true;
    this.#polls.stop();
    await this.#worker?.close({ graceMs: 0 });
  }

  #startWorker(): Worker {
    // The worker's claims replace polling.
    this.#polls.stop();
    const run = (job: { payload: { id: string } }, context: JobContext) => this.#run(job.payload.id, context);
    const worker = startWorker<Record<string, { id: string }>>({
      store: this.#store,
      queue: RUNS_QUEUE,
      concurrency: CONCURRENCY,
      scheduler: false,
      // An operation saves its progress in its own record, and must outlast any number of restarts.
      maxCrashes: null,
      // Releases up to 0.5.0 stored jobs with the last four names.
      handlers: { run, runSubset: run, runEntry: run, runExtended: run, runTimed: run, runRetries: run },
    });
    const { warn } = this.#options;
    worker.on('error', ({ error, during }) => warn(`Bulk operation worker error: ${String(error)}`, during));
    worker.on('dead', ({ error }) => warn(`A bulk operation has stopped: ${String(error)}`, 'dead'));
    worker.on('failed', ({ error }) => this.#task.failed(error));
    for (const event of ['completed', 'released'] as const) worker.on(event, () => this.#task.succeeded());
    return worker as unknown as Worker; // the job types are private to this method
  }

  async #run(id: string, context: JobContext): Promise<void> {
    const known = await this.#operations.find(id);
    if (known === undefined || isOver(known.record)) return;
    try {
      await this.#runBatches(id, known.record, context);
    } catch (error) {
      // Rethrowing retries the run job: the store may recover, or another server may take over.
      if (context.signal.aborted || !isFinal(error)) throw error;
      const record = (await this.#operations.find(id))?.record ?? known.record;
      await this.#operations.end(record, 'failed', `${error.code}: ${error.message}`);
    }
  }

  async #runBatches(id: string, stored: OperationRecord, { signal, token }: JobContext): Promise<void> {
    const resumed = await resumedRecord(this.#store, id, stored);
    let record = await this.#operations.save({ ...resumed, status: 'running', runner: token });
    const limit = Math.min(BATCH_JOBS_MAX, Math.max(1, Math.floor((record.ratePerSecond * BATCH_MS) / 1000)));
    const nextBatch = await batchSource(this.#store, record, limit, signal);
    const change = changeOf(this.#store, record);
    const { clock } = this.#options;
    let dueAtMs = clock.monotonicMs();
    for (;;) {
      if (signal.aborted) throw await this.#release(id, record, signal.reason);
      const known = await this.#operations.find(id);
      if (known === undefined) return;
      // Either this runner was replaced, or the one that it replaced saved late. Only the lease holder's snooze counts.
      if (known.record.runner !== token) throw new Snooze(0);
      if (known.requested === 'abort') return this.#end(record, 'aborted');
      if (known.requested === 'pause') {
        await this.#operations.save({ ...record, status: 'paused' });
        // A resume may have arrived while the status was being saved.
        if ((await this.#operations.find(id))?.requested === 'pause') return;
        record = await this.#operations.save(record);
        continue;
      }
      const batch = await nextBatch(record);
      if (batch === undefined) return this.#end(record, 'done');
      const next = withSkipped(await this.#apply(id, record, batch, change), batch);
      // Time lost to a slow store is not made up for.
      dueAtMs = Math.max(
        dueAtMs + ((next.done - record.done) * 1000) / record.ratePerSecond,
        clock.monotonicMs() - BATCH_MS,
      );
      record = next;
      await pause(clock, Math.max(0, dueAtMs - clock.monotonicMs()), signal);
    }
  }

  async #end(record: OperationRecord, status: 'done' | 'aborted'): Promise<void> {
    // Not after each batch: dependants that are cancelled meanwhile would drop out of the plan.
    if (eventOf(record) === 'remove') await new JobDependencies(this.#store).afterRemoval();
    await this.#operations.end(record, status);
  }

  /**
   * At shutdown: saves the progress and releases the run job for another process. After a lost lease the record belongs
   * to the next runner. A late save may have overwritten that runner's final status, so the operation runs once more.
   */
  async #release(id: string, record: OperationRecord, cause: unknown): Promise<Snooze> {
    if (cause instanceof JobAbortedError && cause.reason === 'leaseLost') await this.#operations.enqueueRun(id, record);
    else await this.#operations.save(record);
    return new Snooze(0);
  }

  /** @returns the progress after the batch, which is saved with the next one */
  async #apply(id: string, record: OperationRecord, slice: OperationSlice, change: Change): Promise<OperationRecord> {
    const { ids, next } = slice;
    if (ids.length === 0) return { ...record, at: next };
    const begun = { ...record, batchAtMs: Math.floor(await storeTime(this.#store)) };
    await this.#operations.save({ ...begun, inFlight: ids });
    const by = actionOrigin(record);
    const outcome = await change({ ids, asOf: record.asOf }, by).finally(this.#options.onChange);
    // A filter also finds jobs outside the plan, so those that the store has skipped are counted at the end.
    const counted = 'ids' in record.selection ? outcome : { ...outcome, skipped: staleCountsIn(outcome.skipped) };
    const { skipped } = sumOfOutcomes({ ...record, matched: 0 }, counted);
    return withBatch(this.#store, id, { ...begun, at: next, skipped }, ids, outcome.done);
  }
}

/** Whether the operation would fail in the same way again. */
function isFinal(error: unknown): error is HoldfastError | OperatorError {
  if (error instanceof OperatorError) return true;
  if (!(error instanceof HoldfastError) || error instanceof Snooze) return false;
  return error.outcome !== 'unknown' && !TRANSIENT_CODES.includes(error.code);
}

/** Returns the function that applies an action to each batch of one run. See `batchSource` for what it skips. */
function changeOf(store: JobStore, target: BulkTarget): Change {
  const { act: action } = target;
  switch (action.kind) {
    case 'redrive': {
      const retry = new JobRetry(store, action);
      return (jobs, by) => retry.runBatch(jobs, by, isOneJob(planRequest(target)));
    }
    case 'transfer':
      return (jobs, by) => transferJobs(store, jobs, action.queue, by);
    case 'reschedule':
      return (jobs, by) => store.reschedule(jobs, action.runAtMs, by);
    case 'reprioritise':
      return (jobs, by) => store.reprioritise(jobs, action.priority, by);
    case 'remove':
      return new JobDependencies(store).remover();
    case 'cancel':
    case 'drain':
      return (jobs, by) => store.cancel(jobs, by);
    case 'runNow':
      return (jobs, by) => store.runNow(jobs, by);
    default:
      throw new InvalidArgumentError('act', action satisfies never, 'an action that this release supports');
  }
}
