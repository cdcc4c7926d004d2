import { type JobStore, StoreFailedError } from '@holdfast/contract';
import {
  type BackgroundTask,
  backgroundTasksOf,
  type DeathCopy,
  type DeathNotice,
  detailsOf,
  readDeathCopy,
  retryLimitOf,
} from '@holdfast/contract/internal';
import { CLAIM_MS, claimDeaths, deleteDeaths, type StoredDeath } from '../../deaths/death-table.js';
import { type DeathRecipient, DeathWatch } from '../../deaths/death-watch.js';
import { fromJobError } from '../../errors/job-error.js';
import { endsWithin, pause, retryPauseMs } from '../../runtime/delays.js';
import { logLine } from '../../runtime/log-text.js';
import { type Membership, SharedServices } from '../../runtime/shared-services.js';
import { readPayload } from '../attempts/read-payload.js';
import { toEventJob, type WorkerEvent } from '../worker-events.js';
import type { WorkerPlan } from '../worker-options.js';
import type { EndParts } from './emit-outcome.js';

/** A death whose listeners take longer counts as reported. The rest of the claim is left for the store calls. */
const LISTENERS_MS = CLAIM_MS / 2;
/** Ends the restarts that a listener causes if it crashes its process. */
const CLAIMS_MAX = 10;
const SUMMARY_MS = 10_000;

type Plan = Pick<WorkerPlan, 'store' | 'clock' | 'queues' | 'names' | 'concurrency' | 'reportsDeaths' | 'codec'> & {
  readonly schemas?: WorkerPlan['schemas'];
  /** Makes this a fallback recipient of these jobs, instead of those in `queues`. */
  readonly fallbackFor?: DeathRecipient['handles'];
};
type Recipients = Pick<EndParts, 'events' | 'scheduleResults'>;

type Report = { readonly event: WorkerEvent<'dead'>; readonly meta: DeathCopy['meta'] };

const watches = new SharedServices<DeathWatch>();

/**
 * Emits a worker's `dead` events for the jobs that died outside a handler. It claims their notices, waits for the
 * listeners and only then deletes the notices, so another worker repeats a report that was interrupted.
 */
export class DeathReporter implements DeathRecipient {
  readonly #plan: Plan;
  readonly #store: JobStore;
  readonly #recipients: Recipients;
  readonly #task: BackgroundTask;
  readonly #membership: Membership<DeathWatch>;
  readonly #closing = new AbortController();
  #reporting: Promise<void> | undefined;
  #stopWaiting: (() => void) | undefined;
  #failures = 0;
  #deathsWithoutListener = 0;
  #isStopped = false;

  /** Returns `undefined` if the worker reports no deaths. */
  static start(plan: Plan, recipients: Recipients): DeathReporter | undefined {
    return plan.reportsDeaths ? new DeathReporter(plan, recipients) : undefined;
  }

  private constructor(plan: Plan, recipients: Recipients) {
    const { store } = plan;
    this.#plan = plan;
    this.#store = store;
    this.#recipients = recipients;
    this.#task = backgroundTasksOf(store).create(`reports of dead jobs in ${plan.queues.join(', ')}`);
    this.#membership = watches.join(store, () => new DeathWatch(store, plan.clock));
    this.#membership.service.add(this);
  }

  get isBusy(): boolean {
    return this.#reporting !== undefined;
  }

  get isFallback(): boolean {
    return this.#plan.fallbackFor !== undefined;
  }

  handles(job: DeathNotice['job']): boolean {
    const { queues, names, fallbackFor } = this.#plan;
    return fallbackFor?.(job) ?? (queues.includes(job.queue) && (names?.includes(job.name) ?? true));
  }

  /** Call when `fallbackFor` accepts more jobs than before. */
  rescan(): void {
    this.#membership.service.add(this);
  }

  report(deaths: readonly StoredDeath[], nowMs: number): Promise<void> {
    // An interrupted report is repeated alone, in case its listener was the cause.
    const interrupted = deaths.find(({ claim }) => claim !== undefined);
    this.#reporting = this.#deliver(interrupted ? [interrupted] : deaths.slice(0, this.#plan.concurrency), nowMs)
      .catch((error: unknown) => this.#backOff(error))
      .finally(() => {
        this.#reporting = undefined;
      });
    return this.#reporting;
  }

  /** Takes no more notices. Resolves when those that it has are reported. */
  async close(): Promise<void> {
    this.#closing.abort();
    this.#task.reset();
    this.#membership.service.remove(this);
    this.#membership.leave();
    await this.#reporting;
  }

  /** Leaves an unfinished report to another worker. Call it after `close`. */
  stop(): void {
    this.#isStopped = true;
    this.#stopWaiting?.();
  }

  async #deliver(deaths: readonly StoredDeath[], nowMs: number): Promise<void> {
    if (!(await claimDeaths(this.#store, deaths, nowMs))) return;
    const reports: Report[] = [];
    for (const death of deaths) {
      if ((death.claim?.count ?? 0) < CLAIMS_MAX)
        reports.push(await reportOf(death, await this.#readJob(death), this.#plan));
      else backgroundTasksOf(this.#store).logger.error(logLine(abandonedLine(death)));
    }
    if (!this.#isStopped) await this.#emit(reports);
    if (!this.#isStopped) await deleteDeaths(this.#store, deaths);
    this.#failures = 0;
    this.#task.succeeded();
  }

  /** A job that is corrupt, or still unreadable on the second claim, is reported from its notice alone. */
  async #readJob({ key, job, claim }: StoredDeath): Promise<DeathCopy | undefined> {
    try {
      return (await this.#plan.store.job(job.id)) ?? (await readDeathCopy(this.#store, key));
    } catch (error) {
      if (error instanceof StoreFailedError && claim === undefined) throw error;
      return undefined;
    }
  }

  async #emit(reports: readonly Report[]): Promise<void> {
    const stopped = new Promise<void>((resolve) => {
      this.#stopWaiting = resolve;
    });
    const listeners: Promise<unknown>[] = [];
    for (const { event, meta } of reports) {
      const { id, queue } = event.job;
      this.#recipients.scheduleResults.add({ id, queue, ...(meta && { meta }) }, 'dead');
      if (!this.#recipients.events.emit('dead', event, listeners)) this.#log(event);
    }
    await endsWithin(this.#plan.clock, LISTENERS_MS, Promise.race([Promise.all(listeners), stopped]));
  }

  /** Logs the first death of a period, and counts the others. */
  #log({ job, error }: WorkerEvent<'dead'>): void {
    if (this.#deathsWithoutListener++ > 0) return;
    const { logger } = backgroundTasksOf(this.#store);
    logger.error(logLine(`Job ${job.id} (${job.queue}/${job.name}) died of ${String(error)}`));
    void pause(this.#plan.clock, SUMMARY_MS, this.#closing.signal).then(() => {
      const others = this.#deathsWithoutListener - 1;
      this.#deathsWithoutListener = 0;
      if (others > 0) logger.error(`After job ${job.id}, ${others} more died outside a handler.`);
    });
  }

  async #backOff(error: unknown): Promise<void> {
    const { signal } = this.#closing;
    if (!signal.aborted) this.#task.failed(error);
    await pause(this.#plan.clock, retryPauseMs(++this.#failures), signal);
  }
}

async function reportOf({ job, error }: DeathNotice, stored: DeathCopy | undefined, plan: Plan): Promise<Report> {
  const { headers, timeoutMs, meta } = stored ?? {};
  const payload = stored && (await readPayload({ ...job, ...stored }, plan));
  const failure = fromJobError(error);
  const retryLimit = retryLimitOf(error, meta);
  const event = {
    job: toEventJob(
      { ...job, token: '', leaseMs: 0, ...(headers && { headers }), ...(timeoutMs && { timeoutMs }) },
      payload,
      plan.store,
    ),
    durationMs: 0,
    error: failure,
    failure,
    errorDetails: detailsOf(error),
    ...(retryLimit && { retryLimit }),
    outsideHandler: true as const,
  };
  return { event, meta };
}

function abandonedLine({ job, error }: DeathNotice): string {
  return (
    `Job ${job.id} (${job.queue}/${job.name}) died of ${error.class}. Its dead event was interrupted ${CLAIMS_MAX} ` +
    'times and will not be emitted again. Check whether a listener crashes or blocks the process.'
  );
}
