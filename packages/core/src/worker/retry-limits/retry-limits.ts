import type { JobDetail, JobError, LeasedJob, RetryLimit } from '@holdfast/contract';
import { DEFAULT_BACKOFF, recordedExpiresInMs, retryForMsOf, scheduleOfHeaders } from '@holdfast/contract/internal';
import { requestedDelayMs } from '../../errors/handler-errors.js';
import { holdingQueues } from '../../flows/retention/dead-members.js';
import { endsWithin } from '../../runtime/delays.js';
import { calendarOf } from '../../schedules/calendar/calendar.js';
import { scheduleId } from '../../schedules/storage/schedule-record.js';
import { ScheduleTable } from '../../schedules/storage/schedule-table.js';
import { tickLostAtMs } from '../../schedules/ticks.js';
import type { Retry, RetryDecision, StepAttempt, StepLimits } from '../../steps/recording/step-parts.js';
import { stepBackoffMs } from '../../steps/step-policy.js';
import { readSteps } from '../../steps/storage/read-steps.js';
import type { FailureRow } from '../../steps/storage/step-records.js';
import { countedCrashes, crashRowOf, endedRunsOf, PROGRESS_LINE, reachesCrashLimit } from '../leases/crash-rows.js';
import type { Failure } from '../outcomes/outcome.js';
import type { WorkerPlan } from '../worker-options.js';
import { failureRowOf } from './failure-rows.js';

/** The last retry is due before the deadline by this share of the time, so that it can wait for a slot. */
const MARGIN_SHARE = 0.05;
const MARGIN_MS_MIN = 1000;

const TIME_USED_UP: RetryLimit = { option: 'retryForMs', reason: 'its time for retries would have been exceeded' };
const TICK_AT_RISK: RetryLimit = { option: 'maxAttemptsWhenLate', reason: 'its schedule would have lost a tick' };

type Plan = Pick<WorkerPlan, 'store' | 'clock' | 'maxCrashesOf' | 'maxAttemptsWhenLateOf'>;

/** Implemented by RunningJob. */
interface FailedRun {
  readonly leased: LeasedJob;
  readonly claimedAtMs: number;
  readonly startedAtMs: number;
  readonly chunk: { readonly runs: readonly unknown[] } | undefined;
}

/** No retry may start after `atMs`. */
interface Deadline {
  readonly atMs: number;
  readonly limit: RetryLimit;
}

/** Why an attempt must not start, and the error of the one before it. */
export interface RejectedStart {
  readonly limit: RetryLimit;
  readonly error: JobError;
}

/**
 * Ends the retries of jobs and steps before `maxAttempts` does. See README.md. No method rejects: if the store cannot
 * be read in time, no limit applies.
 */
export class RetryLimits implements StepLimits {
  readonly #plan: Plan;
  readonly #progressed = new WeakSet<LeasedJob>();

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  mayLimit(job: LeasedJob, failures: number | undefined): boolean {
    if (job.headers === undefined) return false;
    return Boolean(retryForMsOf(job)) || this.#mayBeLate(job, failures);
  }

  /** Whether a worker must call `checkStart`. It has checked `retryForMs` at each failure that it has seen. */
  mayRejectStart(job: LeasedJob): boolean {
    if (job.attempt === 1) return false;
    const { crashes = 0 } = job;
    if (crashes >= this.#plan.maxCrashesOf(job) || (crashes > 0 && retryForMsOf(job))) return true;
    return recordedExpiresInMs(job) !== undefined && this.mayLimit(job, job.attempt - 1);
  }

  /** Applies the limits that were reached while no worker had the job, as in a crash or a pause. */
  checkStart(job: LeasedJob): Promise<RejectedStart | undefined> {
    return this.#withStored(job, async (stored) => {
      const { error } = endedRunsOf(stored.attemptLog)[0] ?? {};
      const limit = error && (await this.#reachedLimit(job, stored));
      return limit && { limit, error };
    });
  }

  /** Decides the delay after a failed attempt that has a retry left, or makes the job dead. */
  async afterFailure(run: FailedRun, failure: Failure): Promise<Failure> {
    const { leased: job, claimedAtMs, startedAtMs } = run;
    const endedAtMs = this.#plan.clock.monotonicMs();
    const limited = await this.#withStored(job, async (stored): Promise<Failure | undefined> => {
      const current = stored.attemptLog.at(-1);
      if (current === undefined || stored.lease?.token !== job.token) return undefined;
      const nowMs = Math.round(current.startedAtMs + endedAtMs - claimedAtMs);
      const attempts = stored.attemptLog.with(-1, { ...current, outcome: 'failed', endedAtMs: nowMs });
      const row = failureRowOf(stored, attempts, job.leaseMs)!;
      const delayMs = typeof failure.next === 'object' ? failure.next.retryInMs : backoffMsOf(stored, job);
      const isRequested = requestedDelayMs(failure.thrown) !== undefined;
      const retry = { nowMs, delayMs, isRequested, runMs: endedAtMs - startedAtMs };
      const { retryInMs = 0, limit } = await this.#decide(job, stored, row, retry);
      // Another job in the chunk may have caused the failure, so the job is retried until it runs alone.
      const wasShared = run.chunk !== undefined && run.chunk.runs.length > 1 && !isRequested;
      if (limit !== undefined && !wasShared) return { ...failure, next: 'dead', note: { limit } };
      const note = retryForMsOf(job) && { note: { failingSinceMs: row.failedAtMs } };
      return { ...failure, next: { retryInMs }, ...note };
    });
    return limited ?? failure;
  }

  async limitStepRetry(job: LeasedJob, row: FailureRow, retry: Retry): Promise<RetryDecision> {
    const decision = await this.#withStored(job, (stored) => this.#decide(job, stored, row, retry));
    return decision ?? { retryInMs: retry.delayMs };
  }

  async checkStepStart(job: LeasedJob, row: FailureRow, nowMs: number): Promise<RetryLimit | undefined> {
    if (nowMs <= expiresAtMsOf(job)) return undefined;
    return (await this.#withStored(job, (stored) => this.#expiry(job, stored, row)))?.limit;
  }

  recordProgress(run: Pick<StepAttempt, 'leased' | 'log'>): void {
    const job = run.leased;
    if (job.crashes === undefined || !Number.isFinite(this.#plan.maxCrashesOf(job)) || this.#progressed.has(job))
      return;
    this.#progressed.add(job);
    run.log(PROGRESS_LINE);
  }

  async #reachedLimit(job: LeasedJob, stored: JobDetail): Promise<RetryLimit | undefined> {
    const { attemptLog } = stored;
    const crashes = countedCrashes(crashRowOf(attemptLog, job.leaseMs));
    if (reachesCrashLimit(crashes, this.#plan.maxCrashesOf(job)))
      return { option: 'maxCrashes', reason: `${crashes.length} crashes in a row interrupted it` };
    const row = failureRowOf(stored, attemptLog, job.leaseMs);
    if (row === undefined) return undefined;
    // A retry that was due in time still starts after a pause or a backlog, unless the job has expired.
    if (endedRunsOf(attemptLog)[0]!.endedAtMs! > (endOfRetries(job, row)?.atMs ?? Number.POSITIVE_INFINITY))
      return TIME_USED_UP;
    const hasExpired = attemptLog.at(-1)!.startedAtMs > expiresAtMsOf(job);
    return hasExpired ? (await this.#expiry(job, stored, row))?.limit : undefined;
  }

  /** Shortens a backoff that would pass the earliest deadline, so that the job gets one last attempt before it. */
  async #decide(job: LeasedJob, stored: JobDetail, row: FailureRow, retry: Retry): Promise<RetryDecision> {
    const { nowMs, delayMs, isRequested, runMs } = retry;
    const others = await Promise.all([this.#expiry(job, stored, row), this.#tick(job, stored, row, runMs)]);
    const [deadline] = [endOfRetries(job, row), ...others]
      .filter((one) => one !== undefined)
      .sort((one, other) => one.atMs - other.atMs);
    if (deadline === undefined) return { retryInMs: delayMs };
    const marginMs = isRequested ? 0 : Math.max(MARGIN_MS_MIN, (deadline.atMs - row.failedAtMs) * MARGIN_SHARE);
    const leftMs = Math.floor(deadline.atMs - marginMs - nowMs);
    if (delayMs < leftMs) return { retryInMs: delayMs };
    return !isRequested && leftMs >= MARGIN_MS_MIN ? { retryInMs: leftMs } : { limit: deadline.limit };
  }

  async #expiry(job: LeasedJob, stored: JobDetail, row: FailureRow): Promise<Deadline | undefined> {
    const atMs = expiresAtMsOf(job);
    // A clone has the headers of its original, but not its expiry.
    if (!Number.isFinite(atMs) || stored.clonedFrom !== undefined || !this.mayLimit(job, row.failures))
      return undefined;
    if (row.startedAtMs > atMs || (await this.#hasCompletedStep(stored))) return undefined;
    const option = retryForMsOf(job) ? 'retryForMs' : 'maxAttemptsWhenLate';
    if (option === 'maxAttemptsWhenLate' && (await this.#wouldHoldGroup(job))) return undefined;
    return { atMs, limit: { option, reason: 'a retry would have started after its expiry' } };
  }

  /** The retry must also end in time, so the deadline is earlier by the length of the failed run. */
  async #tick(job: LeasedJob, stored: JobDetail, row: FailureRow, runMs: number): Promise<Deadline | undefined> {
    const { store } = this.#plan;
    const key = scheduleOfHeaders(job.headers)?.key;
    if (key === undefined || !this.#mayBeLate(job, row.failures)) return undefined;
    const { record } = (await new ScheduleTable(store).get([scheduleId(job.queue, key)])).schedules[0] ?? {};
    const lostAtMs = record && tickLostAtMs(record, job.id);
    if (record === undefined || lostAtMs === undefined || (await this.#wouldHoldGroup(job))) return undefined;
    const hadOutlastedTick = (calendarOf(record.timing)(job.enqueuedAtMs) ?? lostAtMs) < row.startedAtMs;
    if (hadOutlastedTick && (await this.#hasCompletedStep(stored))) return undefined;
    return { atMs: lostAtMs - runMs, limit: TICK_AT_RISK };
  }

  #mayBeLate(job: LeasedJob, failures: number | undefined): boolean {
    if (recordedExpiresInMs(job) === undefined && scheduleOfHeaders(job.headers) === undefined) return false;
    return failures !== undefined && failures >= this.#plan.maxAttemptsWhenLateOf(job);
  }

  /** The death of such a job frees nothing, but stops its group until an operator acts. */
  async #wouldHoldGroup({ queue, group }: LeasedJob): Promise<boolean> {
    const { store } = this.#plan;
    return group !== undefined && (await holdingQueues(store, [queue])).has(queue);
  }

  async #hasCompletedStep(stored: JobDetail): Promise<boolean> {
    const steps = await readSteps(this.#plan.store, stored, () => undefined);
    return steps.some(({ state }) => state === 'completed');
  }

  /** The wait is limited, because the job keeps its slot meanwhile. */
  async #withStored<Result>(job: LeasedJob, use: (stored: JobDetail) => Promise<Result>): Promise<Result | undefined> {
    let result: Result | undefined;
    const read = async (): Promise<void> => {
      const stored = await this.#plan.store.job(job.id);
      result = stored && (await use(stored));
    };
    await endsWithin(this.#plan.clock, job.leaseMs / 6, read());
    return result;
  }
}

function endOfRetries(job: LeasedJob, { failedAtMs }: FailureRow): Deadline | undefined {
  const retryForMs = retryForMsOf(job);
  return retryForMs ? { atMs: failedAtMs + retryForMs, limit: TIME_USED_UP } : undefined;
}

function expiresAtMsOf(job: LeasedJob): number {
  return job.enqueuedAtMs + (recordedExpiresInMs(job) ?? Number.POSITIVE_INFINITY);
}

/** The worker computes the backoff in place of the store, because it may have to shorten it. */
function backoffMsOf({ backoff = DEFAULT_BACKOFF }: JobDetail, { id, token, attempt }: LeasedJob): number {
  return stepBackoffMs(backoff, attempt, `${id} ${token}`);
}
