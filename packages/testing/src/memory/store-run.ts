import type {
  Clock,
  ExtendItem,
  LeasedJob,
  RecoveryReport,
  SettleResult,
  TimerHandle,
  WorkerSummary,
} from '@holdfast/contract';
import { outlivesProcess } from '@holdfast/contract/internal';
import { type CheckedClaim, leaseExpiredError, processEndedError, STORE_LIMITS } from '@holdfast/contract/rules';
import { VirtualClock } from '../virtual-clock.js';
import { EndWaits } from './end-waits.js';
import { EventFeed } from './event-feed.js';
import { followersToResume } from './jobs/dedupe-keys.js';
import { eventFields } from './jobs/job-fields.js';
import type { JobTable } from './jobs/job-table.js';
import { endAttempt, extend, release } from './jobs/leasing.js';
import type { Instant } from './jobs/memory-job.js';
import { Dispatcher } from './limits/dispatcher.js';
import { type WaitingClaim, WaitingClaims } from './waiting-claims.js';
import { WorkerRegistry } from './worker-registry.js';

/** A change of the wall clock is noticed within this time. */
const WALL_WAIT_MS_MAX = 60_000;
const OVERDUE: Instant = { wallMs: Number.NEGATIVE_INFINITY, monotonicMs: Number.NEGATIVE_INFINITY };

/** The state of the store between one open and close: waiting claims, lease expiry and the timer that drives both. */
export class StoreRun {
  readonly recovery: RecoveryReport;
  readonly events: EventFeed;
  readonly ends: EndWaits;
  readonly #table: JobTable;
  readonly #clock: Clock;
  readonly #dispatcher: Dispatcher;
  readonly #waiting = new WaitingClaims();
  readonly #workers = new WorkerRegistry();
  #timer: TimerHandle | undefined;
  /** The next deadline on each clock, as of the last update. Until one of them passes, time alone changes no job. */
  #deadline = OVERDUE;
  /** The latest reading of the wall clock. If the clock is set back, the deadlines must be computed again. */
  #wallMs = 0;

  /** @param previous How the previous run ended. */
  constructor(table: JobTable, clock: Clock, previous: 'new' | 'closed' | 'killed') {
    this.#table = table;
    this.#clock = clock;
    this.#dispatcher = new Dispatcher(table);
    const instant = this.#instant();
    if (previous !== 'new') table.beginRun(instant);
    this.events = new EventFeed(table.epoch, () => clock.now());
    this.ends = new EndWaits(table, clock);
    table.emit = (event) => {
      this.events.record(event);
      this.ends.notice(event);
    };
    this.recovery = {
      kind: previous === 'new' ? 'new' : previous === 'closed' ? 'clean' : 'unclean',
      atMs: instant.wallMs,
      tookMs: 0,
      segments: 0,
      bytesRead: 0,
      recordsReplayed: 0,
      leasesEnded: this.#failInterruptedLeases(instant),
      epoch: table.epoch,
    };
    this.#update();
  }

  /** Applies a change, processing everything that is due before and after it. */
  change<Result>(change: (instant: Instant) => Result): Result {
    this.#catchUp();
    const result = change(this.#instant());
    this.#update();
    return result;
  }

  /** For calls that change no job, limit or retention setting. */
  read<Result>(read: (instant: Instant) => Result): Result {
    this.#catchUp();
    return read(this.#instant());
  }

  /** Returns synchronously if jobs are ready or the claim does not wait. */
  claim(request: CheckedClaim, signal: AbortSignal | undefined): LeasedJob[] | Promise<LeasedJob[]> {
    this.#workers.claimed(request, this.#clock.now());
    const jobs = this.change((instant) => this.#dispatcher.claim(request, instant));
    if (jobs.length > 0 || request.waitMs === 0) return jobs;
    return new Promise((resolve) => {
      const claim: WaitingClaim = {
        request,
        deadlineMs: this.#clock.monotonicMs() + request.waitMs,
        resolve: (found) => {
          signal?.removeEventListener('abort', cancel);
          if (found.length > 0) this.#workers.seen(request.worker, this.#clock.now());
          resolve(found);
        },
      };
      const cancel = () => {
        this.#dispatcher.keepPlaces(this.#waiting, this.#clock.now());
        this.#waiting.cancel(claim);
        this.#setTimer();
      };
      signal?.addEventListener('abort', cancel, { once: true });
      this.#waiting.add(claim);
      this.#update();
    });
  }

  workers(): WorkerSummary[] {
    return this.read(({ wallMs }) => this.#workers.list(this.#table.uncompleted, this.#waiting.workers, wallMs));
  }

  extend(item: ExtendItem, leaseMs: number, instant: Instant): SettleResult {
    const result = extend(this.#table, item, leaseMs, instant);
    const worker = this.#table.find(item.id)?.lease?.worker;
    if (result === 'ok' && worker !== undefined) this.#workers.seen(worker, instant.wallMs);
    return result;
  }

  /** Clean shutdown: ends waiting claims and releases leased jobs without counting their attempts. */
  close(): void {
    this.#catchUp();
    this.#waiting.endAll();
    const instant = this.#instant();
    for (const { id, lease } of this.#table.leased()) {
      if (!outlivesProcess(lease.worker)) release(this.#table, { id, token: lease.token }, instant);
    }
    this.abandon();
    this.events.end();
    this.ends.close();
  }

  /** Stops the timer without resolving pending calls, as in a crash. */
  abandon(): void {
    if (this.#timer !== undefined) this.#clock.clearTimer(this.#timer);
    this.#timer = undefined;
  }

  /** Makes the next call scan the jobs. Call it after changing the table outside `change`. */
  invalidate(): void {
    this.#deadline = OVERDUE;
  }

  /** Brings the store to the current time. It scans the jobs only if a deadline has passed. */
  #catchUp(): void {
    const { wallMs, monotonicMs } = this.#instant();
    const isDue =
      wallMs >= Math.min(this.#deadline.wallMs, this.#dispatcher.turnsChangeAtMs) ||
      monotonicMs >= Math.min(this.#deadline.monotonicMs, this.#waiting.nextDeadlineMs);
    if (isDue || wallMs < this.#wallMs) {
      this.#update();
      return;
    }
    this.#wallMs = wallMs;
    this.#table.usage.prune(wallMs);
    this.#dispatcher.keepPlaces(this.#waiting, wallMs);
    this.#setTimer();
  }

  /** Processes everything that is due, and finds the next deadlines. */
  #update(): void {
    this.#serve();
    this.#waiting.endOverdue(this.#clock.monotonicMs());
    if (this.#expire() > 0) this.#serve();
    this.ends.resolve();
    const instant = this.#instant();
    this.#wallMs = instant.wallMs;
    this.#deadline = this.#nextDeadline(this.#table.forget(instant));
    this.#setTimer();
  }

  #serve(): void {
    const instant = this.#instant();
    this.#table.expire(instant);
    this.#table.pauses.endDue(instant.wallMs);
    for (const job of followersToResume(this.#table.uncompleted)) this.#table.resume(job, instant.wallMs);
    this.#table.becomeDue(instant);
    this.#table.usage.prune(instant.wallMs);
    this.#dispatcher.serve(this.#waiting, instant);
  }

  /** @returns the number of leases that expired */
  #expire(): number {
    const instant = this.#instant();
    const overdue = this.#table.leased().filter(({ lease }) => lease.deadlineMs <= instant.monotonicMs);
    for (const job of overdue) {
      const { worker, leaseMs, deadlineMs } = job.lease;
      const { id, attempts } = job;
      const { queue, name } = job.shape;
      const lateMs = instant.monotonicMs - deadlineMs;
      this.#table.emit({ kind: 'leaseExpired', ...eventFields(job), attempt: attempts, worker });
      const error = leaseExpiredError(worker, leaseMs, lateMs, instant.wallMs);
      endAttempt(this.#table, job, 'leaseExpired', error, 'backoff', instant);
      this.#table.totals.leaseExpiries++;
      const then = job.state === 'dead' ? 'dead' : 'scheduled';
      const times = { atMs: instant.wallMs, lastSeenAtMs: error.lastSeenAtMs, lateMs };
      this.#table.leaseExpiries.push({ id, queue, name, worker, attempt: attempts, ...times, then });
    }
    this.#table.leaseExpiries = this.#table.leaseExpiries.slice(-STORE_LIMITS.leaseExpiriesKept);
    return overdue.length;
  }

  #failInterruptedLeases(instant: Instant): RecoveryReport['leasesEnded'] {
    const ended = { retried: 0, dead: 0 };
    const jobs = this.#table.leasedInOrder().filter(({ lease }) => !outlivesProcess(lease.worker));
    const claimedAtMs = jobs.reduce((latest, { lease }) => Math.max(latest, lease.leasedAtMs), 0);
    for (const job of jobs) {
      const error = processEndedError(job.lease.worker, Math.min(claimedAtMs, instant.wallMs));
      endAttempt(this.#table, job, 'processEnded', error, 'backoff', instant);
      if (job.state === 'dead') ended.dead++;
      else ended.retried++;
    }
    return ended;
  }

  #setTimer(): void {
    this.abandon();
    const [clock, update] = [this.#clock, () => this.#update()];
    const monotonicMs = Math.min(this.#deadline.monotonicMs, this.#waiting.nextDeadlineMs);
    const waitMs = Math.max(0, Math.min(this.#deadline.wallMs - clock.now(), monotonicMs - clock.monotonicMs()));
    if (waitMs === Number.POSITIVE_INFINITY) return;
    // Without polling, a virtual clock crosses idle days in one step.
    if (clock instanceof VirtualClock) this.#timer = clock.setWallTimer(waitMs, update, WALL_WAIT_MS_MAX);
    else this.#timer = clock.setTimer(Math.min(waitMs, WALL_WAIT_MS_MAX), update, this.#waiting.size === 0);
  }

  /** Leases end by the monotonic clock. Delays, expiries, pauses, limits and retention follow the wall clock. */
  #nextDeadline(retentionAtMs: number): Instant {
    let wallMs = Math.min(retentionAtMs, this.#table.pauses.nextEndMs(), this.#dispatcher.retryAtMs);
    let monotonicMs = Number.POSITIVE_INFINITY;
    for (const { state, suspended, runAtMs, expiresAtMs, lease } of this.#table.uncompleted) {
      if (state === 'scheduled' && !suspended) wallMs = Math.min(wallMs, runAtMs);
      if (expiresAtMs !== undefined) wallMs = Math.min(wallMs, expiresAtMs);
      if (lease !== undefined) monotonicMs = Math.min(monotonicMs, lease.deadlineMs);
    }
    return { wallMs, monotonicMs };
  }

  #instant(): Instant {
    return { wallMs: this.#clock.now(), monotonicMs: this.#clock.monotonicMs() };
  }
}
