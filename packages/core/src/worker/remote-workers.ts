import type {
  ClaimRequest,
  Clock,
  ExtendItem,
  FailItem,
  JobStore,
  LeasedJob,
  LeaseRef,
  LeaseToken,
  SettleResult,
} from '@holdfast/contract';
import { STORE_LIMITS, supportsEntries } from '@holdfast/contract/rules';
import { defaultCodec } from '../codecs/default-codec.js';
import { toJobError } from '../errors/job-error.js';
import { batched } from '../runtime/batched.js';
import { endsWithin } from '../runtime/delays.js';
import { Emitter } from '../runtime/emitter.js';
import { LruMap } from '../runtime/lru-map.js';
import { ResultRecorder } from '../schedules/result-recorder.js';
import { joinSharedScheduler } from '../schedules/scheduler/shared-scheduler.js';
import { DeathReporter } from './death-reporter.js';
import { endedAttemptsOf } from './ended-attempts.js';
import { type Outcome, outcomeOfThrow } from './outcome.js';
import type { WorkerEmitter } from './worker-events.js';
import { WorkerFlows } from './worker-flows.js';

/** Clients need not settle their leases, so the oldest are forgotten. Those are missing only from the history. */
const LEASES_MAX = 10_000;
const DEATHS_AT_ONCE = 100;
const CLOSE_MS = 2000;

export interface RemoteWorkersOptions {
  readonly store: JobStore;
  readonly clock: Clock;
  /** See `WorkerOptions`. */
  readonly scheduler: boolean;
  readonly onError: (error: unknown) => void;
}

/**
 * Does what a `Worker` does around its handlers, for clients that process jobs in another program: it advances flows
 * and schedules, records history and reports deaths. Leases are not renewed, and failed calls are not retried.
 */
export class RemoteWorkers {
  readonly #options: RemoteWorkersOptions;
  readonly #flows: WorkerFlows;
  readonly #scheduleResults: ResultRecorder | undefined;
  readonly #leaveScheduler: (() => void) | undefined;
  readonly #deaths = new Map<string, DeathReporter | undefined>();
  readonly #leases = new LruMap<LeaseToken, { readonly job: LeasedJob; readonly startedAtMs: number }>(LEASES_MAX);
  readonly #ack = batched((items: LeaseRef[]) => this.#options.store.ack(items));
  readonly #fail = batched((items: FailItem[]) => this.#options.store.fail(items));
  readonly #extend = batched((items: ExtendItem[]) => this.#options.store.extend(items));
  #isClosed = false;

  constructor(options: RemoteWorkersOptions) {
    const { store, clock, scheduler, onError } = options;
    this.#options = options;
    this.#scheduleResults = supportsEntries(store) ? new ResultRecorder(store, clock) : undefined;
    this.#leaveScheduler = scheduler ? joinSharedScheduler(store, clock, onError) : undefined;
    this.#flows = new WorkerFlows({ store, clock, codec: defaultCodec }, onError);
    this.#flows.start();
  }

  /** Like `JobStore.claim`, but `leaseMs` is clamped to the store's limits. */
  async claim(request: ClaimRequest): Promise<LeasedJob[]> {
    const { store, clock } = this.#options;
    const startMs = clock.monotonicMs();
    const claimed = await store.claim({ ...request, leaseMs: validLeaseMs(request.leaseMs) });
    const jobs = claimed.some(({ noticeTag }) => noticeTag) ? await this.#startable(claimed) : claimed;
    const startedAtMs = clock.monotonicMs();
    if (claimed.length > 0 && request.signal?.aborted) return this.release(jobs).then(() => []);
    if (claimed.length > 0 && jobs.length === 0) {
      return this.claim({ ...request, waitMs: Math.max(0, Math.floor(startMs + (request.waitMs ?? 0) - startedAtMs)) });
    }
    for (const job of jobs) {
      this.#leases.set(job.token, { job: { ...job, payload: '' }, startedAtMs }, 1);
      if (!this.#deaths.has(job.queue) && !this.#isClosed) this.#reportDeaths(job.queue, request.names);
    }
    return jobs;
  }

  async ack({ id, token }: LeaseRef): Promise<SettleResult> {
    return this.#settled(token, await this.#ack({ id, token }), { kind: 'completed' });
  }

  /** @param then Must be valid, because an invalid item fails its whole batch. */
  async fail(
    { id, token }: LeaseRef,
    error: FailItem['error'],
    then: Exclude<FailItem['then'], 'cancel'>,
  ): Promise<SettleResult> {
    return this.#settled(token, await this.#fail({ id, token, error, then }), {
      kind: 'failed',
      thrown: error,
      next: then,
    });
  }

  extend({ id, token }: LeaseRef, leaseMs: number): Promise<SettleResult> {
    return this.#extend({ id, token, leaseMs: validLeaseMs(leaseMs) });
  }

  /** Returns jobs that no client has seen, without counting their attempts. */
  async release(leases: readonly LeaseRef[]): Promise<void> {
    if (leases.length > 0) await this.#options.store.release(leases.map(({ id, token }) => ({ id, token })));
  }

  /** Resolves within 2 seconds even if the store hangs. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#leaveScheduler?.();
    const deaths = [...this.#deaths.values()];
    const closing = [this.#flows.finish(), this.#scheduleResults?.close(), ...deaths.map((one) => one?.close())];
    await endsWithin(this.#options.clock, CLOSE_MS, Promise.allSettled(closing));
    for (const service of [this.#flows, ...deaths]) service?.stop();
  }

  async #startable(jobs: readonly LeasedJob[]): Promise<LeasedJob[]> {
    const mayStart = await Promise.all(jobs.map((job) => this.#checkStart(job).catch(this.#options.onError)));
    return jobs.filter((_, index) => mayStart[index] === true);
  }

  /** Postpones or cancels a job that its flow does not allow to start. */
  async #checkStart(job: LeasedJob): Promise<boolean> {
    const { store, clock } = this.#options;
    const { id, token, noticeTag } = job;
    const reads = noticeTag === undefined ? undefined : this.#flows.begin(noticeTag);
    const lines: { atMs: number; text: string }[] = [];
    try {
      if (reads?.needsPreparation) await reads.prepare((text) => lines.push({ atMs: clock.now(), text }));
      return true;
    } catch (thrown) {
      if (lines.length > 0) await store.note?.([{ id, token, lines }]).catch(this.#options.onError);
      const outcome = outcomeOfThrow(thrown, undefined, { job, timeoutMs: Number.POSITIVE_INFINITY });
      const then = outcome.kind === 'cancelled' ? 'cancel' : 'backoff';
      if (outcome.kind === 'released') await store.release([{ id, token, delayMs: outcome.delayMs ?? 0 }]);
      else await this.#fail({ id, token, error: toJobError(thrown), then });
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
    if (outcome.kind !== 'failed') this.#scheduleResults?.add(job, 'completed');
    else if (outcome.next === 'dead' || job.attempt === job.maxAttempts) this.#scheduleResults?.add(job, 'dead');
    return result;
  }

  /** Only for queues that clients process. Other deaths belong to the `dead` listeners of their workers. */
  #reportDeaths(queue: string, names: readonly string[] | undefined): void {
    const { store, clock } = this.#options;
    const plan = { store, clock, queues: [queue], names, concurrency: DEATHS_AT_ONCE, reportsDeaths: true };
    const events: WorkerEmitter = new Emitter();
    const recipients = { events, scheduleResults: this.#scheduleResults };
    this.#deaths.set(queue, DeathReporter.start({ ...plan, codec: defaultCodec, isFallback: true }, recipients));
  }
}

function validLeaseMs(leaseMs: number): number {
  return Math.min(STORE_LIMITS.leaseMsMax, Math.max(STORE_LIMITS.leaseMsMin, leaseMs));
}
