import type { JobDetail, JobError, LeasedJob } from '@holdfast/contract';
import { DEFAULT_BACKOFF } from '@holdfast/contract/internal';
import type { RetryEnd } from '../../errors/job-error.js';
import { holdingQueues } from '../../flows/retention/dead-members.js';
import { endsWithin } from '../../runtime/delays.js';
import { calendarOf } from '../../schedules/calendar/calendar.js';
import { scheduleId } from '../../schedules/storage/schedule-record.js';
import { ScheduleTable } from '../../schedules/storage/schedule-table.js';
import { tickLostAtMs } from '../../schedules/ticks.js';
import type { LimitedRetry, Retry, StepAttempt, StepLimits } from '../../steps/recording/step-parts.js';
import { stepBackoffMs } from '../../steps/step-policy.js';
import { readSteps } from '../../steps/storage/read-steps.js';
import type { FailureRow } from '../../steps/storage/step-records.js';
import { crashRowOf, reachesCrashLimit } from '../crashes/crash-rows.js';
import type { RetryDecision } from '../outcomes/outcome.js';
import type { WorkerPlan } from '../worker-options.js';
import { endedRunsOf, failureRowOf } from './failure-rows.js';

/** The last retry is due before the deadline by this share of the time, so that it can wait for a slot. */
const MARGIN_SHARE = 0.05;
const MARGIN_MS_MIN = 1000;

type Plan = Pick<WorkerPlan, 'store' | 'clock' | 'maxCrashesOf' | 'maxAttemptsWhenLateOf'>;

/** Implemented by RunningJob. */
interface FailedRun {
  readonly leased: LeasedJob;
  readonly claimedAtMs: number;
  readonly startedAtMs: number;
  readonly chunk: { readonly runs: readonly unknown[] } | undefined;
}

/** No retry may start after `deadlineMs`. */
type Deadline = RetryEnd & { readonly deadlineMs: number };

/** Why an attempt must not start, and the error of the one before it. */
export interface RejectedStart {
  readonly end: RetryEnd;
  readonly error: JobError;
}

/**
 * Ends the retries of jobs and steps before `maxAttempts` does. See README.md. No method rejects: if the store cannot
 * be read in time, no limit applies.
 */
export class RetryLimits implements StepLimits {
  readonly #plan: Plan;

  constructor(plan: Plan) {
    this.#plan = plan;
  }

  mayLimit(job: LeasedJob, failures: number | undefined): boolean {
    return Boolean(job.meta?.retryForMs) || this.#mayBeLate(job, failures);
  }

  /** Whether a worker must call `checkStart`. It has checked `retryForMs` at each failure that it has seen. */
  mayRejectStart(job: LeasedJob): boolean {
    if (job.attempt === 1) return false;
    const { crashes = 0 } = job;
    if (crashes >= this.#plan.maxCrashesOf(job) || (crashes > 0 && job.meta?.retryForMs)) return true;
    return job.meta?.expiresInMs !== undefined && this.mayLimit(job, job.attempt - 1);
  }

  /** Applies the limits that were reached while no worker had the job, as in a crash or a pause. */
  checkStart(job: LeasedJob): Promise<RejectedStart | undefined> {
    return this.#withStored(job, async (stored) => {
      const { error } = endedRunsOf(stored)[0] ?? {};
      const end = error && (await this.#reachedLimit(job, stored));
      return end && { end, error };
    });
  }

  /**
   * Applies the time limits to the retry of a job that has attempts left.
   * @param askedMs The delay, unless it is the job's built-in backoff.
   */
  async limitJobRetry(run: FailedRun, askedMs: number | undefined, isRequested: boolean): Promise<RetryDecision> {
    const { leased: job, claimedAtMs, startedAtMs } = run;
    const endedAtMs = this.#plan.clock.monotonicMs();
    const limited = await this.#withStored(job, async (stored): Promise<RetryDecision | undefined> => {
      const current = stored.attemptLog.at(-1);
      if (current === undefined || stored.lease?.token !== job.token) return undefined;
      const nowMs = Math.round(current.startedAtMs + endedAtMs - claimedAtMs);
      const attemptLog = stored.attemptLog.with(-1, { ...current, outcome: 'failed', endedAtMs: nowMs });
      const row = failureRowOf({ ...stored, attemptLog }, job.leaseMs)!;
      const retry = {
        nowMs,
        delayMs: askedMs ?? backoffMsOf(stored, job),
        isRequested,
        runMs: endedAtMs - startedAtMs,
      };
      const { retryInMs = 0, end } = await this.#fitRetry(job, stored, row, retry);
      // Another job in the chunk may have caused the failure, so the job is retried until it runs alone.
      const wasShared = run.chunk !== undefined && run.chunk.runs.length > 1 && !isRequested;
      if (end !== undefined && !wasShared) return end;
      return job.meta?.retryForMs ? { retryInMs, failingSinceMs: row.failedAtMs } : { retryInMs };
    });
    return limited ?? { retryInMs: askedMs };
  }

  async limitStepRetry(job: LeasedJob, row: FailureRow, retry: Retry): Promise<LimitedRetry> {
    const limited = await this.#withStored(job, (stored) => this.#fitRetry(job, stored, row, retry));
    return limited ?? { retryInMs: retry.delayMs };
  }

  async checkStepStart(job: LeasedJob, row: FailureRow, nowMs: number): Promise<RetryEnd | undefined> {
    return nowMs <= expiresAtMsOf(job) ? undefined : this.#withStored(job, (stored) => this.#expiry(job, stored, row));
  }

  recordProgress(run: Pick<StepAttempt, 'leased' | 'saveRunMeta'>): Promise<void> | undefined {
    const job = run.leased;
    if (job.crashes === undefined || !Number.isFinite(this.#plan.maxCrashesOf(job))) return undefined;
    return run.saveRunMeta({ progressAttempt: job.attempt, lastChanceAttempt: undefined });
  }

  async #reachedLimit(job: LeasedJob, stored: JobDetail): Promise<RetryEnd | undefined> {
    const crashes = crashRowOf(job, stored.attemptLog);
    if (reachesCrashLimit(job, crashes, this.#plan.maxCrashesOf(job)))
      return { endedBy: 'maxCrashes', crashes: crashes.counted };
    const row = failureRowOf(stored, job.leaseMs);
    if (row === undefined) return undefined;
    // A retry that was due in time still starts after a pause or a backlog, unless the job has expired.
    const deadline = endOfRetries(job, row);
    if (deadline !== undefined && endedRunsOf(stored)[0]!.endedAtMs! > deadline.deadlineMs) return deadline;
    const hasExpired = stored.attemptLog.at(-1)!.startedAtMs > expiresAtMsOf(job);
    return hasExpired ? this.#expiry(job, stored, row) : undefined;
  }

  /** Shortens a backoff that would pass the earliest deadline, so that the job gets one last attempt before it. */
  async #fitRetry(job: LeasedJob, stored: JobDetail, row: FailureRow, retry: Retry): Promise<LimitedRetry> {
    const { nowMs, delayMs, isRequested, runMs } = retry;
    const others = await Promise.all([this.#expiry(job, stored, row), this.#tick(job, stored, row, runMs)]);
    const [end] = [endOfRetries(job, row), ...others]
      .filter((one) => one !== undefined)
      .sort((one, other) => one.deadlineMs - other.deadlineMs);
    if (end === undefined) return { retryInMs: delayMs };
    const marginMs = isRequested ? 0 : Math.max(MARGIN_MS_MIN, (end.deadlineMs - row.failedAtMs) * MARGIN_SHARE);
    const leftMs = Math.floor(end.deadlineMs - marginMs - nowMs);
    if (delayMs < leftMs) return { retryInMs: delayMs };
    return !isRequested && leftMs >= MARGIN_MS_MIN ? { retryInMs: leftMs } : { end };
  }

  async #expiry(job: LeasedJob, stored: JobDetail, row: FailureRow): Promise<Deadline | undefined> {
    const deadlineMs = expiresAtMsOf(job);
    // A clone that release 0.5.0 or an earlier one made has the recorded expiry of its original.
    if (!Number.isFinite(deadlineMs) || stored.clonedFrom !== undefined || !this.mayLimit(job, row.failures))
      return undefined;
    if (row.startedAtMs > deadlineMs || (await this.#hasCompletedStep(stored))) return undefined;
    if (!job.meta?.retryForMs && (await this.#wouldHoldGroup(job))) return undefined;
    return { endedBy: 'expiry', deadlineMs };
  }

  /** The retry must also end in time, so the deadline is earlier by the length of the failed run. */
  async #tick(job: LeasedJob, stored: JobDetail, row: FailureRow, runMs: number): Promise<Deadline | undefined> {
    const { store } = this.#plan;
    const key = job.meta?.schedule?.key;
    if (key === undefined || !this.#mayBeLate(job, row.failures)) return undefined;
    const { record } = (await new ScheduleTable(store).get([scheduleId(job.queue, key)])).schedules[0] ?? {};
    const lostAtMs = record && tickLostAtMs(record, job.id);
    if (record === undefined || lostAtMs === undefined || (await this.#wouldHoldGroup(job))) return undefined;
    const hadOutlastedTick = (calendarOf(record.timing)(job.enqueuedAtMs) ?? lostAtMs) < row.startedAtMs;
    if (hadOutlastedTick && (await this.#hasCompletedStep(stored))) return undefined;
    return { endedBy: 'nextTick', deadlineMs: Math.floor(lostAtMs - runMs) };
  }

  #mayBeLate(job: LeasedJob, failures: number | undefined): boolean {
    if (job.meta?.expiresInMs === undefined && job.meta?.schedule === undefined) return false;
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
  const retryForMs = job.meta?.retryForMs;
  return retryForMs ? { endedBy: 'retryForMs', deadlineMs: failedAtMs + retryForMs } : undefined;
}

function expiresAtMsOf(job: LeasedJob): number {
  return job.enqueuedAtMs + (job.meta?.expiresInMs ?? Number.POSITIVE_INFINITY);
}

/** The worker computes the backoff in place of the store, because it may have to shorten it. */
function backoffMsOf({ backoff = DEFAULT_BACKOFF }: JobDetail, { id, token, attempt }: LeasedJob): number {
  return stepBackoffMs(backoff, attempt, `${id} ${token}`);
}
