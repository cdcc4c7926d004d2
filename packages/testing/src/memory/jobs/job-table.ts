import type {
  AttemptOutcome,
  CancelCause,
  EvictedJobs,
  JobError,
  LeaseExpiry,
  Random,
  Retention,
  StoreEventData,
} from '@holdfast/contract';
import { cancellationOf, isFlowMemberTag, RetentionSettings } from '@holdfast/contract/rules';
import { SettingsTable } from '../limits/settings-table.js';
import { UsageTable } from '../limits/usage-table.js';
import { DedupeKeys, recordSuperseded } from './dedupe-keys.js';
import { digits, eventFields } from './job-fields.js';
import { type Instant, isLeased, type LiveJob, type MemoryJob } from './memory-job.js';
import { NoticeWriter } from './notice-writer.js';
import { PauseTable } from './pause-table.js';
import { boundsOfJob, EndedJobs, keptUntilMsOf } from './retention.js';
import { ThroughputLog } from './throughput-log.js';
import { NO_TOTALS, type Totals } from './totals.js';

/**
 * All jobs in enqueue order, with the other state that survives a restart and the transitions that time causes. Most
 * lookups are linear scans. It is synchronous and takes the time as an argument.
 */
export class JobTable {
  /** The jobs that every change scans. They leave out the completed ones, of which a long test retains very many. */
  uncompleted: MemoryJob[] = [];
  readonly evictedDead = new Map<string, EvictedJobs>();
  /** The most recent lease expiries, oldest first. */
  leaseExpiries: LeaseExpiry[] = [];
  totals: Totals = { ...NO_TOTALS };
  /** One entry for each queue that has held a job. */
  readonly throughput = new Map<string, ThroughputLog>();
  readonly pauses = new PauseTable();
  readonly keys = new DedupeKeys();
  readonly notices = new NoticeWriter();
  readonly settings = new SettingsTable();
  readonly usage = new UsageTable(this.settings);
  readonly tag: string;
  readonly random: Random;
  readonly retention: RetentionSettings;
  /** Receives every store event. */
  emit: (event: StoreEventData) => void = () => {};
  changes = 0;
  readonly #byId = new Map<string, MemoryJob>();
  /** By queue. */
  readonly #completed = new Map<string, EndedJobs>();
  #ends = 0;
  #lastNumber = 0;
  #lastRankMs = 0;
  epoch = 1;
  #lastToken = 0;

  constructor(tag: string, random: Random, retention: Retention) {
    this.tag = tag;
    this.random = random;
    this.retention = new RetentionSettings(retention);
  }

  get jobs(): MemoryJob[] {
    return [...this.#byId.values()];
  }

  /** Adds an unfinished job, or puts it in the place of the one with its id. */
  put(job: MemoryJob): void {
    const old = this.#byId.get(job.id);
    if (old === undefined) this.uncompleted.push(job);
    else this.uncompleted = this.uncompleted.with(this.uncompleted.indexOf(old), job);
    this.#byId.set(job.id, job);
  }

  delete(job: MemoryJob): void {
    recordSuperseded(this.uncompleted, job);
    this.#byId.delete(job.id);
    if (job.state === 'completed') this.#completed.get(job.shape.queue)!.delete(job);
    else this.uncompleted = this.uncompleted.filter((other) => other !== job);
  }

  /** Makes due scheduled jobs ready. */
  becomeDue({ wallMs }: Instant): void {
    for (const job of this.uncompleted) {
      if (job.state !== 'scheduled' || job.suspended || job.runAtMs > wallMs) continue;
      job.state = 'ready';
      job.changeNumber = ++this.changes;
      job.updatedAtMs = job.runAtMs;
    }
  }

  /** Ends a follower's suspension. It keeps its rank, and is dated like a job that becomes due. */
  resume(job: MemoryJob, wallMs: number): void {
    delete job.suspended;
    job.waits = job.runAtMs > wallMs;
    job.changeNumber = ++this.changes;
    if (job.waits) return;
    job.state = 'ready';
    job.updatedAtMs = Math.max(job.runAtMs, job.enqueuedAtMs);
  }

  /** Cancels jobs that did not start before their expiry, earliest expiry first. */
  expire({ wallMs }: Instant): void {
    const over = ({ expiresAtMs = Number.POSITIVE_INFINITY }: MemoryJob) => expiresAtMs;
    const expired = this.uncompleted.filter((job) => over(job) <= wallMs);
    expired.sort((one, other) => over(one) - over(other) || one.number - other.number);
    for (const job of expired) this.cancel(job, 'expired', wallMs);
  }

  /**
   * Deletes jobs that exceed their retention limits.
   * @returns the wall-clock time of the next check
   */
  forget({ wallMs }: Instant): number {
    const deletable = this.uncompleted.filter((job) => job.endedNumber !== undefined && !this.#isSpared(job));
    let checkAtMs = Number.POSITIVE_INFINITY;
    for (const ended of [...this.#completed.values(), ...EndedJobs.of(deletable)]) {
      const { forgotten, nextMs } = ended.due(this.retention.current, wallMs);
      for (const job of forgotten) this.#evict(job, wallMs);
      checkAtMs = Math.min(checkAtMs, nextMs);
    }
    return checkAtMs;
  }

  #evict(job: MemoryJob, wallMs: number): void {
    const { queue } = job.shape;
    if (job.state === 'dead' && (this.keptUntilMs(job) ?? Number.POSITIVE_INFINITY) > wallMs)
      this.evictedDead.set(queue, { count: (this.evictedDead.get(queue)?.count ?? 0) + 1, latestAtMs: wallMs });
    this.keys.forgotten(job);
    this.delete(job);
  }

  keptUntilMs(job: MemoryJob): number | undefined {
    return this.#isSpared(job) ? undefined : keptUntilMsOf(job, this.retention.current);
  }

  #isSpared(job: MemoryJob): boolean {
    return this.settings.isHoldingGroup(job) || (job.state === 'dead' && isFlowMemberTag(job.noticeTag));
  }

  find(id: string): MemoryJob | undefined {
    return this.#byId.get(id);
  }

  /** Returns leased jobs by deadline, then in the order in which they were leased. */
  leased(): LiveJob[] {
    return this.leasedInOrder().sort((one, other) => one.lease.deadlineMs - other.lease.deadlineMs);
  }

  /** Returns leased jobs in the order in which they were leased. */
  leasedInOrder(): LiveJob[] {
    return this.uncompleted.filter(isLeased).sort((one, other) => (one.lease.token < other.lease.token ? -1 : 1));
  }

  throughputOf(queue: string): ThroughputLog {
    return this.throughput.getOrInsertComputed(queue, () => new ThroughputLog());
  }

  /** Starts a new epoch after a restart. Delayed jobs are scheduled again if the wall clock was set back. */
  beginRun({ wallMs }: Instant): void {
    this.epoch++;
    this.#lastToken = 0;
    this.totals = { ...NO_TOTALS };
    this.pauses.beginRun(wallMs);
    for (const job of this.uncompleted) {
      if (job.state !== 'ready' || !job.waits || job.runAtMs <= wallMs) continue;
      job.state = 'scheduled';
      job.changeNumber = ++this.changes;
      job.updatedAtMs = job.recordedAtMs;
    }
  }

  nextNumber(): number {
    return ++this.#lastNumber;
  }

  nextToken(): string {
    return `${digits(this.epoch, 6)}.${digits(++this.#lastToken, 10)}`;
  }

  nextEndedNumber(): number {
    return ++this.#ends;
  }

  /** Also ends the job's lease, if it has one. */
  cancel(job: MemoryJob, cause: CancelCause, wallMs: number, error?: JobError): void {
    this.emit({ kind: 'cancelled', ...eventFields(job) });
    job.state = 'cancelled';
    this.keys.free(job);
    job.cancelCause = cause;
    delete job.expiresAtMs;
    delete job.mark;
    delete job.suspended;
    if (isLeased(job)) this.endLease(job, 'cancelled', wallMs, error);
    else this.notices.addCancellation(job, wallMs, cancellationOf(job)!);
    this.record(job, wallMs);
    this.notices.add(job, wallMs, { event: 'cancelled' });
    this.forgetOldest(job);
  }

  endLease(job: LiveJob, outcome: AttemptOutcome, atMs: number, error?: JobError): void {
    const running = job.attemptLog.pop();
    if (running === undefined) throw new Error(`Job ${job.id} is leased without an attempt.`);
    job.attemptLog.push({ ...running, endedAtMs: atMs, outcome, ...(error === undefined ? {} : { error }) });
    delete (job as MemoryJob).lease;
    this.record(job, atMs);
  }

  record(job: MemoryJob, atMs: number): void {
    job.changeNumber = ++this.changes;
    job.updatedAtMs = atMs;
    job.recordedAtMs = atMs;
  }

  /** Records the end of a completed or cancelled job, and enforces the count limit for its queue and state. */
  forgetOldest(job: MemoryJob): void {
    job.endedNumber = this.nextEndedNumber();
    const ended = job.state === 'completed' ? this.#addCompleted(job) : this.#cancelledIn(job.shape.queue);
    for (const old of ended.beyond(boundsOfJob(job, this.retention.current)!.count)) this.#evict(old, job.updatedAtMs);
  }

  #addCompleted(job: MemoryJob): EndedJobs {
    this.uncompleted = this.uncompleted.filter((other) => other !== job);
    const completed = this.#completed.getOrInsertComputed(job.shape.queue, () => new EndedJobs());
    completed.add(job);
    return completed;
  }

  #cancelledIn(queue: string): EndedJobs {
    return EndedJobs.of(
      this.uncompleted.filter(({ state, shape }) => state === 'cancelled' && shape.queue === queue),
    )[0]!;
  }

  /** Ranks never decrease, even if the wall clock is set back. */
  undelayedRank(atMs: number): number {
    this.#lastRankMs = Math.max(this.#lastRankMs, atMs);
    return this.#lastRankMs;
  }
}
