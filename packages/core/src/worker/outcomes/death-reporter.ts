import { type JobError, type JobStore, StoreFailedError } from '@holdfast/contract';
import {
  type BackgroundTask,
  backgroundTasksOf,
  type DeathCopy,
  detailsOf,
  eventOfNotice,
  type JobNotice,
  LISTENED_EVENTS,
  type ListenedEvent,
  readDeathCopy,
  retryLimitOf,
} from '@holdfast/contract/internal';
import {
  CLAIM_MS,
  claimDeaths,
  deleteDeaths,
  resetCounts,
  type StoredCount,
  type StoredDeath,
} from '../../deaths/death-table.js';
import { type DeathRecipient, DeathWatch } from '../../deaths/death-watch.js';
import { ListenerRecord } from '../../deaths/listener-record.js';
import { fromJobError } from '../../errors/job-error.js';
import { endsWithin, pause, retryPauseMs } from '../../runtime/delays.js';
import { logLine } from '../../runtime/log-text.js';
import { type Membership, SharedServices } from '../../runtime/shared-services.js';
import { type PayloadReader, readPayload } from '../attempts/read-payload.js';
import type { JobLog } from '../logging/job-log.js';
import { type EventJob, toEventJob } from '../worker-events.js';
import type { WorkerPlan } from '../worker-options.js';
import { emitCancellation } from './emit-cancellation.js';
import type { EndParts } from './emit-outcome.js';

/** A death whose listeners take longer counts as reported. The rest of the claim is left for the store calls. */
const LISTENERS_MS = CLAIM_MS / 2;
/** Ends the restarts that a listener causes if it crashes its process. */
const CLAIMS_MAX = 10;

type Plan = PayloadReader &
  Pick<WorkerPlan, 'store' | 'clock' | 'queues' | 'names' | 'concurrency' | 'reportsDeaths'> & {
    /** Makes this a fallback recipient of these jobs, instead of those in `queues`. */
    readonly fallbackFor?: (job: JobNotice['job']) => boolean;
  };

interface Recipients extends Pick<EndParts, 'events' | 'scheduleResults'> {
  readonly log: Pick<JobLog, 'expiries'>;
  /** Whether the application wants this event for waiting jobs. */
  listensTo(event: ListenedEvent): boolean;
}

type Report = { readonly notice: JobNotice; readonly job: EventJob; readonly meta: DeathCopy['meta'] };

const watches = new SharedServices<DeathWatch>();

/**
 * Emits a worker's events for the jobs that ended outside a handler. It claims their notices, waits for the
 * listeners and only then deletes the notices, so another worker repeats a report that was interrupted.
 */
export class DeathReporter implements DeathRecipient {
  readonly #plan: Plan;
  readonly #store: JobStore;
  readonly #recipients: Recipients;
  readonly #task: BackgroundTask;
  readonly #membership: Membership<DeathWatch>;
  readonly #listeners: ListenerRecord;
  readonly #closing = new AbortController();
  #reporting: Promise<void> | undefined;
  #stopWaiting: (() => void) | undefined;
  #failures = 0;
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
    this.#listeners = new ListenerRecord(plan, () => LISTENED_EVENTS.filter((event) => recipients.listensTo(event)));
    this.rescan();
  }

  get isBusy(): boolean {
    return this.#reporting !== undefined;
  }

  get isFallback(): boolean {
    return this.#plan.fallbackFor !== undefined;
  }

  handles(notice: JobNotice): boolean {
    const { queues, names, fallbackFor } = this.#plan;
    const [{ job }, event] = [notice, eventOfNotice(notice)];
    if ((event === 'cancelled' || event === 'expired') && !this.#recipients.listensTo(event)) return false;
    return fallbackFor?.(job) ?? (queues.includes(job.queue) && (names?.includes(job.name) ?? true));
  }

  /** Call when `fallbackFor` or `listensTo` may accept more than before. */
  rescan(): void {
    if (this.#closing.signal.aborted) return;
    this.#listeners.update();
    this.#membership.service.add(this);
  }

  report(deaths: readonly StoredDeath[], nowMs: number): Promise<void> {
    const counts = deaths.filter((notice): notice is StoredCount => eventOfNotice(notice) === undefined);
    // An interrupted report is repeated alone, in case its listener was the cause.
    const interrupted = deaths.find(({ claim }) => claim !== undefined);
    const batch = interrupted ? [interrupted] : deaths.slice(0, this.#plan.concurrency);
    this.#reporting = (counts.length > 0 ? this.#logCounts(counts, nowMs) : this.#deliver(batch, nowMs))
      .then(() => {
        this.#failures = 0;
        this.#task.succeeded();
      })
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
    await Promise.all([this.#reporting, this.#listeners.close()]);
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
  }

  async #logCounts(counts: readonly StoredCount[], nowMs: number): Promise<void> {
    if (!(await resetCounts(this.#store, counts, nowMs))) return;
    for (const { job, count } of counts) if (count > 0) this.#recipients.log.expiries(job, count);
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
    for (const report of reports) {
      const { notice, job } = report;
      if ('error' in notice) this.#emitDeath(report, notice.error, listeners);
      else emitCancellation(this.#recipients.events, job, notice.cancellation, true, listeners);
    }
    await endsWithin(this.#plan.clock, LISTENERS_MS, Promise.race([Promise.all(listeners), stopped]));
  }

  #emitDeath({ job, meta }: Report, error: JobError, listeners: Promise<unknown>[]): void {
    const { events, scheduleResults } = this.#recipients;
    const failure = fromJobError(error);
    const retryLimit = retryLimitOf(error);
    scheduleResults.add({ id: job.id, queue: job.queue, ...(meta && { meta }) }, 'dead');
    const event = { job, durationMs: 0, error: failure, failure, errorDetails: detailsOf(error) };
    events.emit('dead', { ...event, ...(retryLimit && { retryLimit }), outsideHandler: true }, listeners);
  }

  async #backOff(error: unknown): Promise<void> {
    const { signal } = this.#closing;
    if (!signal.aborted) this.#task.failed(error);
    await pause(this.#plan.clock, retryPauseMs(++this.#failures), signal);
  }
}

async function reportOf(notice: JobNotice, stored: DeathCopy | undefined, plan: Plan): Promise<Report> {
  const { headers, timeoutMs, meta } = stored ?? {};
  const payload = stored && (await readPayload({ ...notice.job, ...stored }, plan));
  const facts = { ...notice.job, token: '', leaseMs: 0, ...(headers && { headers }), ...(timeoutMs && { timeoutMs }) };
  return { notice, job: toEventJob(facts, payload, plan.store), meta };
}

function abandonedLine(notice: JobNotice): string {
  const { id, queue, name } = notice.job;
  const ending = 'error' in notice ? `died of ${notice.error.class}` : 'ended while it waited';
  return (
    `Job ${id} (${queue}/${name}) ${ending}. Its ${eventOfNotice(notice)} event was interrupted ${CLAIMS_MAX} ` +
    'times and will not be emitted again. Check whether a listener crashes or blocks the process.'
  );
}
