import type {
  Clock,
  ExtendItem,
  LeasedJob,
  LeaseExpiry,
  RecoveryReport,
  SettleResult,
  TimerHandle,
  WorkerSummary,
} from '@holdfast/contract';
import { type CheckedClaim, leaseExpiredError, processEndedError, STORE_LIMITS } from '@holdfast/contract/rules';
import { EndWaits } from './end-waits.js';
import { EventFeed } from './event-feed.js';
import { eventFields } from './jobs/job-fields.js';
import type { JobTable } from './jobs/job-table.js';
import type { Instant } from './jobs/memory-job.js';
import { type WaitingClaim, WaitingClaims } from './waiting-claims.js';
import { WorkerRegistry } from './worker-registry.js';

/** Timers for wall-clock times are capped at this, so that a clock change is noticed. */
const WALL_WAIT_MS_MAX = 60_000;

/** The state of the store between one open and close: waiting claims, lease expiry and the timer that drives both. */
export class StoreRun {
  /** The most recent lease expiries, oldest first. */
  expiries: LeaseExpiry[] = [];
  readonly recovery: RecoveryReport;
  readonly events: EventFeed;
  readonly ends: EndWaits;
  readonly #book: JobTable;
  readonly #clock: Clock;
  readonly #waiting = new WaitingClaims();
  readonly #workers = new WorkerRegistry();
  #timer: TimerHandle | undefined;
  /** The wall-clock time of the next retention check. */
  #forgetAtMs = Number.POSITIVE_INFINITY;

  /** @param former How the previous run ended. */
  constructor(book: JobTable, clock: Clock, former: 'new' | 'closed' | 'killed') {
    this.#book = book;
    this.#clock = clock;
    const moment = this.#moment();
    if (former !== 'new') book.beginRun(moment);
    this.events = new EventFeed(book.epoch, () => clock.now());
    this.ends = new EndWaits(book);
    book.emit = (event) => {
      this.events.record(event);
      this.ends.notice(event);
    };
    this.recovery = {
      kind: former === 'new' ? 'new' : former === 'closed' ? 'clean' : 'unclean',
      atMs: moment.wallMs,
      tookMs: 0,
      segments: 0,
      bytesRead: 0,
      recordsReplayed: 0,
      leasesEnded: this.#failInterruptedLeases(moment),
      epoch: book.epoch,
    };
    this.#catchUp();
  }

  /** Applies a change, processing everything that is due before and after it. */
  change<Result>(change: (moment: Instant) => Result): Result {
    this.#catchUp();
    const answer = change(this.#moment());
    this.#catchUp();
    return answer;
  }

  read<Result>(read: (moment: Instant) => Result): Result {
    this.#catchUp();
    return read(this.#moment());
  }

  /** Returns synchronously if jobs are ready or the claim does not wait. */
  claim(request: CheckedClaim, signal: AbortSignal | undefined): LeasedJob[] | Promise<LeasedJob[]> {
    this.#workers.claimed(request, this.#clock.now());
    const jobs = this.change((moment) => this.#book.claim(request, moment));
    if (jobs.length > 0 || request.waitMs === 0) return jobs;
    return new Promise((resolve) => {
      const claim: WaitingClaim = {
        request,
        deadlineMs: this.#clock.monotonicMs() + request.waitMs,
        answer: (found) => {
          signal?.removeEventListener('abort', cancel);
          resolve(found);
        },
      };
      const cancel = () => {
        this.#waiting.cancel(claim);
        this.#setTimer();
      };
      signal?.addEventListener('abort', cancel, { once: true });
      this.#waiting.add(claim);
      this.#setTimer();
    });
  }

  workers(): WorkerSummary[] {
    return this.read(({ wallMs }) => this.#workers.list(this.#book.jobs, this.#waiting.workers, wallMs));
  }

  extend(item: ExtendItem, leaseMs: number, moment: Instant): SettleResult {
    const answer = this.#book.extend(item, leaseMs, moment);
    const worker = this.#book.find(item.id)?.lease?.worker;
    if (answer === 'ok' && worker !== undefined) this.#workers.extended(worker, moment.wallMs);
    return answer;
  }

  /** Clean shutdown: ends waiting claims and releases leased jobs without counting their attempts. */
  close(): void {
    this.#catchUp();
    this.#waiting.endAll();
    const moment = this.#moment();
    for (const { id, lease } of this.#book.leased()) this.#book.release({ id, token: lease.token }, 0, moment);
    this.abandon();
    this.events.end();
    this.ends.close();
  }

  /** Stops the timer without resolving pending calls, as in a crash. */
  abandon(): void {
    if (this.#timer !== undefined) this.#clock.clearTimer(this.#timer);
    this.#timer = undefined;
  }

  /** Processes everything that is due at the current time. */
  #catchUp(): void {
    this.#serve();
    this.#waiting.endOverdue(this.#clock.monotonicMs());
    if (this.#expire() > 0) this.#serve();
    this.ends.resolve();
    this.#forgetAtMs = this.#book.forget(this.#moment());
    this.#setTimer();
  }

  #serve(): void {
    const moment = this.#moment();
    this.#book.expire(moment);
    this.#book.pauses.endDue(moment.wallMs);
    this.#book.becomeDue(moment);
    this.#waiting.serve((request) => this.#book.claim(request, moment));
  }

  /** @returns the number of leases that expired */
  #expire(): number {
    const moment = this.#moment();
    const overdue = this.#book.leased().filter(({ lease }) => lease.deadlineMs <= moment.monotonicMs);
    for (const job of overdue) {
      const { worker, leaseMs, deadlineMs } = job.lease;
      const { id, attempts } = job;
      const { queue, name } = job.shape;
      const lateMs = moment.monotonicMs - deadlineMs;
      this.#book.emit({ kind: 'leaseExpired', ...eventFields(job), attempt: attempts, worker });
      this.#book.endAttempt(job, 'leaseExpired', leaseExpiredError(worker, leaseMs, lateMs), 'backoff', moment);
      this.#book.totals.leaseExpiries++;
      const then = job.state === 'dead' ? 'dead' : 'scheduled';
      this.expiries.push({ id, queue, name, worker, attempt: attempts, atMs: moment.wallMs, lateMs, then });
    }
    this.expiries = this.expiries.slice(-STORE_LIMITS.leaseExpiriesKept);
    return overdue.length;
  }

  #failInterruptedLeases(moment: Instant): RecoveryReport['leasesEnded'] {
    const ended = { retried: 0, dead: 0 };
    for (const job of this.#book.leasedInOrder()) {
      this.#book.endAttempt(job, 'processEnded', processEndedError(job.lease.worker), 'backoff', moment);
      if (job.state === 'dead') ended.dead++;
      else ended.retried++;
    }
    return ended;
  }

  #setTimer(): void {
    this.abandon();
    const atMs = Math.min(this.#nextDueMs(), this.#waiting.nextDeadlineMs, this.#nextExpiryMs());
    if (atMs === Number.POSITIVE_INFINITY) return;
    const idle = this.#waiting.size === 0;
    this.#timer = this.#clock.setTimer(Math.max(0, atMs - this.#clock.monotonicMs()), () => this.#catchUp(), idle);
  }

  /**
   * The monotonic time of the next wall-clock deadline: a job's start or expiry, the end of a pause, or a retention
   * check.
   */
  #nextDueMs(): number {
    const { jobs, pauses } = this.#book;
    const times = [
      ...jobs.filter(({ state }) => state === 'scheduled').map(({ runAtMs }) => runAtMs),
      ...jobs.map(({ expiresAtMs }) => expiresAtMs),
      pauses.nextEndMs(),
      this.#forgetAtMs,
    ].filter((atMs) => atMs !== undefined);
    const nextMs = Math.min(...times);
    if (nextMs === Number.POSITIVE_INFINITY) return nextMs;
    const waitMs = Math.max(0, nextMs - this.#clock.now());
    return this.#clock.monotonicMs() + Math.min(waitMs, WALL_WAIT_MS_MAX);
  }

  #nextExpiryMs(): number {
    return Math.min(Number.POSITIVE_INFINITY, ...this.#book.leased().map(({ lease }) => lease.deadlineMs));
  }

  #moment(): Instant {
    return { wallMs: this.#clock.now(), monotonicMs: this.#clock.monotonicMs() };
  }
}
