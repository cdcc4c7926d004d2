import type {
  ClaimRequest,
  Clock,
  EndedLease,
  ExtendItem,
  FailItem,
  JobDetail,
  JobId,
  JobStore,
  LeasedJob,
  LeaseRef,
  LeaseToken,
  LogLine,
  RunMeta,
  SettleResult,
} from '@holdfast/contract';
import {
  backgroundTasksOf,
  isGatewayClient,
  ofLastAttempt,
  retryLimitOf,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { defaultCodec } from '../codecs/default-codec.js';
import { addDeath } from '../deaths/death-table.js';
import type { CheckedRun } from '../flows/start-check.js';
import { batched } from '../runtime/batched.js';
import { runInCurrentContext } from '../runtime/context-runner.js';
import { endsWithin } from '../runtime/delays.js';
import { Emitter } from '../runtime/emitter.js';
import { logLine } from '../runtime/log-text.js';
import { LruMap } from '../runtime/lru-map.js';
import { ResultRecorder } from '../schedules/result-recorder.js';
import { joinSharedScheduler } from '../schedules/scheduler/shared-scheduler.js';
import { endedAttemptsOf } from './attempts/ended-attempts.js';
import { enqueuedLimitOf } from './effective-job.js';
import { JobLog } from './logging/job-log.js';
import { RepeatLog } from './logging/repeat-log.js';
import { DeathReporter } from './outcomes/death-reporter.js';
import { endingOfThrow, errorOf, isDeath, type Outcome } from './outcomes/outcome.js';
import { RetryLimits } from './retries/retry-limits.js';
import { liftLimitsForClients } from './retries/stored-limit.js';
import type { WorkerEmitter } from './worker-events.js';
import { WorkerFlows } from './worker-flows.js';

/** Clients need not settle their leases, so the oldest are forgotten. Those are missing only from the history. */
const LEASES_MAX = 10_000;
const QUEUES_MAX = 1000;
const DEATHS_AT_ONCE = 100;
const CLOSE_MS = 2000;
/** Other clients can claim or return a job between its read and its late ack. */
const LATE_ACK_TRIES = 3;
/** A commit needs a write, and this entry never exists. */
const EMPTY_WRITE = { namespace: 'holdfast.gateway', key: 'mark', value: null };

export interface RemoteWorkersOptions {
  readonly store: JobStore;
  readonly clock: Clock;
  /** See `WorkerOptions`. */
  readonly scheduler: boolean;
  readonly onError: (error: unknown) => void;
}

/** Identifies one delivery of a job, even after its lease has ended. */
export interface Receipt extends LeaseRef {
  readonly attempt: number;
  /** The time of the delivery, which is not before the job's `enqueuedAtMs`. */
  readonly atMs: number;
}

/**
 * Does what a `Worker` does around its handlers, for clients that process jobs in another program: it advances flows
 * and schedules, records history and reports deaths. Leases are not renewed, and failed calls are not retried.
 */
export class RemoteWorkers {
  readonly #options: RemoteWorkersOptions;
  readonly #flows: WorkerFlows;
  readonly #retryLimits: RetryLimits;
  readonly #scheduleResults: ResultRecorder;
  readonly #repeats: RepeatLog;
  readonly #leaveScheduler: (() => void) | undefined;
  /** The queues that clients have processed most recently. */
  readonly #queues = new LruMap<string, { readonly includes: (name: string) => boolean }>(QUEUES_MAX);
  readonly #leases = new LruMap<LeaseToken, { readonly job: LeasedJob; readonly startedAtMs: number }>(LEASES_MAX);
  readonly #ack = batched((items: LeaseRef[]) => this.#options.store.ack(items));
  readonly #fail = batched((items: FailItem[]) => this.#options.store.fail(items));
  readonly #extend = batched((items: ExtendItem[]) => this.#options.store.extend(items));
  #deaths: DeathReporter | undefined;
  #isClosed = false;

  constructor(options: RemoteWorkersOptions) {
    const { store, clock, scheduler, onError } = options;
    this.#options = options;
    this.#scheduleResults = new ResultRecorder(store, clock);
    this.#repeats = new RepeatLog(clock, runInCurrentContext);
    this.#leaveScheduler = scheduler ? joinSharedScheduler(store, clock, onError) : undefined;
    this.#flows = new WorkerFlows({ store, clock, codec: defaultCodec }, onError);
    this.#flows.start();
    // A lost lease is how a client fails, not a crash.
    this.#retryLimits = new RetryLimits({ store, clock, maxCrashes: Number.POSITIVE_INFINITY });
  }

  /**
   * Like `JobStore.claim`, but `leaseMs` is clamped to the store's limits.
   * @param maxReceiveCount A job that has already had this many attempts dies instead of being returned.
   */
  async claim(request: ClaimRequest, maxReceiveCount: number = Number.POSITIVE_INFINITY): Promise<LeasedJob[]> {
    const { store, clock } = this.#options;
    const endMs = clock.monotonicMs() + (request.waitMs ?? 0);
    const claimed = await store.claim({ ...request, leaseMs: validLeaseMs(request.leaseMs) });
    const lifted = claimed.some(({ attempt }) => attempt > 1)
      ? await liftLimitsForClients(this.#options, claimed)
      : claimed;
    const jobs = lifted.some(({ noticeTag }) => noticeTag) ? await this.#startable(lifted) : lifted;
    const startedAtMs = clock.monotonicMs();
    if (claimed.length > 0 && request.signal?.aborted) return this.release(jobs).then(() => []);
    for (const job of jobs) {
      this.#leases.set(job.token, { job: { ...job, payload: '' }, startedAtMs }, 1);
      if (this.#queues.get(job.queue) === undefined && !this.#isClosed) this.#reportDeaths(job.queue, request);
    }
    const mayBeExhausted = jobs.filter((job) => job.attempt > maxReceiveCount || this.#mayBeLate(job));
    const exhausted = await Promise.all(mayBeExhausted.map((job) => this.#endIfExhausted(job, maxReceiveCount)));
    const delivered = jobs.filter((job) => !exhausted.includes(job));
    if (delivered.length > 0 || claimed.length === 0) return delivered;
    return this.claim({ ...request, waitMs: Math.max(0, Math.floor(endMs - clock.monotonicMs())) }, maxReceiveCount);
  }

  async ack({ id, token }: LeaseRef): Promise<SettleResult> {
    return this.#settled(token, await this.#ack({ id, token }), { kind: 'completed' });
  }

  /** @param then Must be valid, because an invalid item fails its whole batch. */
  async fail(
    { id, token, unstarted }: EndedLease,
    given: FailItem['error'],
    then: Exclude<FailItem['then'], 'cancel'>,
  ): Promise<SettleResult> {
    const { store, onError } = this.#options;
    const known = this.#leases.get(token)?.job;
    const mayDie = then === 'dead' || known === undefined || known.attempt >= (enqueuedLimitOf(known) ?? Infinity);
    // Read first, because retention can delete a dead job immediately.
    const job = mayDie ? await store.job(id) : undefined;
    const isLast = job !== undefined && job.attempts >= (job.maxAttempts ?? Infinity);
    const endedBy = then === 'dead' ? 'unrecoverable' : isLast && 'maxAttempts';
    const error = { ...(endedBy && ({ endedBy } as const)), ...given };
    const result = await this.#fail({ id, token, error, then, ...(unstarted && { unstarted }) });
    if (result === 'ok' && job !== undefined && endedBy) {
      const limit = retryLimitOf(error);
      const why = limit === undefined ? '' : ` It was not retried, because ${limit.reason} (${limit.option}).`;
      onError(new Error(`Job ${id} (${job.queue}/${job.name}) died of ${error.class}: ${error.message}${why}`));
      await addDeath(store, job, error).catch(onError);
    }
    return this.#settled(token, result, { kind: 'failed', thrown: error, error });
  }

  /**
   * Call this before ending a lease whose client may still be working. The job may then complete without another
   * attempt, so it must not stand in for a `runOnceMore`. Never rejects.
   */
  async expectLateAck({ id, token }: LeaseRef): Promise<void> {
    const { store, onError } = this.#options;
    try {
      if ((await store.job(id))?.dedupeKey === undefined) return;
      await store.commit({ writes: [EMPTY_WRITE], mark: { id, token, state: 'waiting' }, essential: true });
    } catch (error) {
      onError(error);
    }
  }

  /**
   * Completes a job with the receipt of any of its deliveries, unless it has been retried or replaced since.
   * @param accepts A further condition for a receipt whose lease has ended.
   */
  async ackReceipt(receipt: Receipt, accepts: (job: JobDetail) => boolean): Promise<void> {
    if ((await this.ack(receipt)) !== 'stale') return;
    await this.ackLate(receipt.id, (job) => !hasRestartedSince(receipt, job) && accepts(job));
  }

  /**
   * Completes a job for a client that reports success after its lease has ended, even if another client has it.
   * @param accepts Whether that success counts for the job in its current state.
   * @returns the job, if it was completed
   */
  async ackLate(id: JobId, accepts: (job: JobDetail) => boolean): Promise<JobDetail | undefined> {
    const { store } = this.#options;
    for (let tries = 0; tries < LATE_ACK_TRIES; tries++) {
      // The plan makes the store skip a job that changes after it was read.
      const plan = await store.plan({ ids: [id] });
      const job = await store.job(id);
      if (job === undefined || job.state === 'completed' || job.state === 'cancelled') break;
      const { worker = '' } = job.lease ?? job.attemptLog.at(-1) ?? {};
      // A job that a handler has taken over may be between its steps, so it is left to that handler.
      if (!isGatewayClient(worker) || !accepts(job)) break;
      if (await this.#complete(job, worker, plan.asOf)) return job;
    }
    return undefined;
  }

  extend({ id, token }: LeaseRef, leaseMs: number): Promise<SettleResult> {
    return this.#extend({ id, token, leaseMs: validLeaseMs(leaseMs) });
  }

  /** Returns jobs that no client has seen, without counting their attempts or their starts. */
  async release(leases: readonly LeaseRef[]): Promise<void> {
    if (leases.length > 0) await this.#options.store.release(leases.map(asUnstarted));
  }

  /** Returns jobs that clients are processing, without counting their attempts. */
  async interrupt(leases: readonly LeaseRef[]): Promise<void> {
    if (leases.length > 0) await this.#options.store.release(leases.map(({ id, token }) => ({ id, token })));
  }

  /** Resolves within 2 seconds even if the store hangs. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#leaveScheduler?.();

    const closing = [this.#flows.finish(), this.#scheduleResults.close(), this.#deaths?.close()];
    await endsWithin(this.#options.clock, CLOSE_MS, Promise.allSettled(closing));
    for (const service of [this.#flows, this.#deaths]) service?.stop();
    this.#repeats.close();
  }

  async #complete(job: JobDetail, actor: string, asOf: string): Promise<boolean> {
    const { id, lease } = job;
    if (lease !== undefined) return (await this.ack({ id, token: lease.token })) === 'ok';
    const by = { actor, reason: 'The client finished after its lease had ended' };
    const outcome = await this.#options.store.endJobs({ ids: [id], asOf }, { state: 'completed' }, by);
    if (!outcome.done) return false;
    this.#scheduleResults.add(job, 'completed');
    return true;
  }

  /** Clients choose their own delays, so every deadline applies at the next delivery. */
  #mayBeLate(job: LeasedJob): boolean {
    const limits = this.#retryLimits;
    return limits.mayRejectStart(job) || (job.attempt > 1 && limits.mayLimit(job, job.attempt - 1));
  }

  /** @returns the job, if it is dead */
  async #endIfExhausted(job: LeasedJob, maxReceiveCount: number): Promise<LeasedJob | undefined> {
    let error = receivedTooOften(maxReceiveCount);
    if (job.attempt <= maxReceiveCount) {
      const rejected = await this.#retryLimits.checkStart(job);
      if (rejected === undefined) return undefined;
      error = { ...rejected.error, ...rejected.end };
    }
    await this.fail(asUnstarted(job), error, 'dead').catch(this.#options.onError);
    return job;
  }

  async #startable(jobs: readonly LeasedJob[]): Promise<LeasedJob[]> {
    const mayStart = await Promise.all(jobs.map((job) => this.#checkStart(job).catch(this.#options.onError)));
    return jobs.filter((_, index) => mayStart[index] === true);
  }

  /** Postpones or cancels a job that its flow does not allow to start. */
  async #checkStart(job: LeasedJob): Promise<boolean> {
    const { store, clock, onError } = this.#options;
    const { id, token, noticeTag, attempt, maxAttempts } = job;
    const reads = noticeTag === undefined ? undefined : this.#flows.begin(noticeTag);
    const lines: LogLine[] = [];
    const run: CheckedRun = {
      leased: job,
      log: (text) => lines.push({ atMs: clock.now(), text }),
      async saveRunMeta(changes) {
        const runMeta = { ...job.runMeta, ...changes } as RunMeta;
        await store.note([{ id, token, lines, runMeta }]).catch(onError);
      },
    };
    try {
      if (reads?.needsPreparation) await reads.prepare(run);
      return true;
    } catch (thrown) {
      const ending = endingOfThrow(thrown, undefined, { job, timeoutMs: Number.POSITIVE_INFINITY });
      const error = errorOf({ kind: ending.kind, thrown, origin: 'flow' });
      const then = ending.kind === 'cancelled' ? 'cancel' : 'backoff';
      const isLast = then === 'backoff' && attempt >= (maxAttempts ?? Infinity);
      if (ending.kind === 'released') await store.release([{ ...asUnstarted(job), delayMs: ending.delayMs ?? 0 }]);
      else await this.#fail({ ...asUnstarted(job), error: isLast ? ofLastAttempt(error) : error, then });
      return false;
    }
  }

  #settled(token: LeaseToken, result: SettleResult, outcome: Outcome): SettleResult {
    const lease = this.#leases.get(token);
    this.#leases.delete(token);
    if (lease === undefined || result !== 'ok') return result;
    const { store, clock } = this.#options;
    const { job, startedAtMs } = lease;
    endedAttemptsOf(store).emit({ job, outcome, runMs: clock.monotonicMs() - startedAtMs });
    if (outcome.kind !== 'failed') this.#scheduleResults.add(job, 'completed');
    else if (isDeath(outcome)) this.#scheduleResults.add(job, 'dead');
    return result;
  }

  /** Only for queues that clients process. Other deaths belong to the `dead` listeners of their workers. */
  #reportDeaths(queue: string, { names, exceptNames }: ClaimRequest): void {
    const { store, clock } = this.#options;
    this.#queues.set(queue, { includes: (name) => names?.includes(name) ?? !exceptNames?.includes(name) }, 1);
    const fallbackFor = (job: Pick<LeasedJob, 'queue' | 'name'>): boolean =>
      this.#queues.get(job.queue)?.includes(job.name) ?? false;
    const plan = { store, clock, queues: ['the gateway'], names, concurrency: DEATHS_AT_ONCE, reportsDeaths: true };
    const events: WorkerEmitter = new Emitter();
    const write = (line: string): void => backgroundTasksOf(store).logger.error(logLine(line));
    const warn = (line: string): void => backgroundTasksOf(store).logger.warn?.(logLine(line));
    const log = new JobLog('the gateway', { debug() {}, log() {}, warn, error: write }, this.#repeats);
    log.followFailures((event, receive) => events.setDefault(event, receive));
    const recipients = { events, scheduleResults: this.#scheduleResults, log, listensTo: () => false };
    this.#deaths ??= DeathReporter.start(
      { ...plan, codec: defaultCodec, runCodec: runInCurrentContext, fallbackFor },
      recipients,
    );
    this.#deaths?.rescan();
  }
}

/** A retry and a replacement keep the job's id, but ask for work that an earlier delivery has not done. */
function hasRestartedSince(receipt: Receipt, { attempts, enqueuedAtMs, acts }: JobDetail): boolean {
  const wasRetried = acts.some(({ act, atMs }) => act === 'redrive' && atMs >= receipt.atMs);
  return wasRetried || enqueuedAtMs > receipt.atMs || attempts < receipt.attempt;
}

function receivedTooOften(maxReceiveCount: number): FailItem['error'] {
  const problem = `No client deleted the message within the queue's maxReceiveCount of ${maxReceiveCount}.`;
  const message = `${problem} Check the clients' logs, and then retry the job.`;
  return { class: 'MaxReceiveCountExceeded', message, origin: 'client', endedBy: 'maxAttempts' };
}

function asUnstarted({ id, token }: LeaseRef): EndedLease {
  return { id, token, unstarted: true };
}

function validLeaseMs(leaseMs: number): number {
  return Math.min(STORE_LIMITS.leaseMsMax, Math.max(STORE_LIMITS.leaseMsMin, leaseMs));
}
