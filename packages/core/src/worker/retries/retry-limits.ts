import type { LeasedJob } from '@holdfast/contract';
import type { RetryEnd } from '../../errors/job-error.js';
import { endsWithin } from '../../runtime/delays.js';
import type { LimitedRetry, Retry, StepAttempt, StepLimits } from '../../steps/recording/step-parts.js';
import { expiresAtMsOf } from '../../steps/retry/job-expiry.js';
import type { FailureRow } from '../../steps/storage/step-records.js';
import type { RetryDecision } from '../outcomes/outcome.js';
import type { WorkerPlan } from '../worker-options.js';
import { backoffMsOf, hasCrashedInLastAttempt } from './built-in-attempts.js';
import { type Deadline, earliestDeadline, expiryDeadline, mayHaveDeadline, type ReadJob } from './deadlines.js';
import { failureRowOf } from './failure-rows.js';
import { type RejectedStart, rejectedStart } from './late-starts.js';

/** The last retry is due before the deadline by this share of the time, so that it can wait for a slot. */
const MARGIN_SHARE = 0.05;
const MARGIN_MS_MIN = 1000;

type Plan = Pick<WorkerPlan, 'store' | 'clock' | 'maxCrashes'>;
type JobRetry = RetryDecision & { readonly startsRow?: boolean };

/** Implemented by RunningJob. */
interface FailedRun extends Pick<StepAttempt, 'leased' | 'saveRunMeta' | 'startedAtMs'> {
  readonly claimedAtMs: number;
  readonly chunk: { readonly runs: readonly unknown[] } | undefined;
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

  mayLimit(job: LeasedJob, failures: number): boolean {
    return mayHaveDeadline(job, failures);
  }

  /** Whether a worker must call `checkStart`. It has applied the other deadlines at each failure that it has seen. */
  mayRejectStart(job: LeasedJob): boolean {
    const { attempt, crashes = 0, meta } = job;
    if (crashes > 0 && (crashes >= this.#plan.maxCrashes || meta?.retryForMs || hasCrashedInLastAttempt(job)))
      return true;
    if (meta?.expiresInMs === undefined) return false;
    // The store's clock decides. This one only saves the read for the first attempts, which are nearly all in time.
    return expiresAtMsOf(job) < (attempt === 1 ? this.#plan.clock.now() : Number.POSITIVE_INFINITY);
  }

  checkStart(job: LeasedJob): Promise<RejectedStart | undefined> {
    return this.#withStored(job, (read) => rejectedStart(read, this.#plan.maxCrashes));
  }

  /**
   * Applies the time limits to the retry of a job that has attempts left.
   * @param askedMs The delay, unless it is the job's built-in backoff.
   */
  async limitJobRetry(run: FailedRun, askedMs: number | undefined, isRequested: boolean): Promise<JobRetry> {
    const { leased: job, claimedAtMs, startedAtMs } = run;
    const endedAtMs = this.#plan.clock.monotonicMs();
    const limited = await this.#withStored(job, async (read): Promise<JobRetry | undefined> => {
      const { stored } = read;
      const current = stored.attemptLog.at(-1);
      if (current === undefined || stored.lease?.token !== job.token) return undefined;
      const nowMs = Math.round(current.startedAtMs + endedAtMs - claimedAtMs);
      const attemptLog = stored.attemptLog.with(-1, { ...current, outcome: 'failed', endedAtMs: nowMs });
      const row = failureRowOf({ ...stored, attemptLog }, job.leaseMs)!;
      // The worker computes the backoff in place of the store, because it may have to shorten it.
      const delayMs = askedMs ?? backoffMsOf(job, stored.backoff);
      const retry = { nowMs, delayMs, isRequested, failures: job.attempt, runMs: endedAtMs - startedAtMs };
      const deadline = await earliestDeadline(read, row, retry);
      const wasShared = run.chunk !== undefined && run.chunk.runs.length > 1 && !isRequested;
      const { retryInMs, end } =
        wasShared && deadline ? fitSharedRetry(run, retry, row, deadline) : fitRetry(retry, row, deadline);
      if (end !== undefined || !job.meta?.retryForMs) return end ?? { retryInMs };
      const startsRow = job.attempt === 1 || failureRowOf(stored, job.leaseMs) === undefined;
      return { retryInMs, failingSinceMs: row.failedAtMs, startsRow };
    });
    return limited ?? { retryInMs: askedMs };
  }

  async limitStepRetry(job: LeasedJob, row: FailureRow, retry: Retry): Promise<LimitedRetry> {
    return fitRetry(retry, row, await this.#withStored(job, (read) => earliestDeadline(read, row, retry)));
  }

  async checkStepStart(job: LeasedJob, nowMs: number): Promise<RetryEnd | undefined> {
    return nowMs <= expiresAtMsOf(job) ? undefined : this.#withStored(job, expiryDeadline);
  }

  recordProgress(run: Pick<StepAttempt, 'leased' | 'saveRunMeta'>): Promise<void> | undefined {
    const job = run.leased;
    if (job.crashes === undefined || !Number.isFinite(this.#plan.maxCrashes)) return undefined;
    return run.saveRunMeta({ progressAttempt: job.attempt, lastChanceAttempt: undefined });
  }

  /** The wait is limited, because the job keeps its slot meanwhile. */
  async #withStored<Result>(job: LeasedJob, use: (read: ReadJob) => Promise<Result>): Promise<Result | undefined> {
    const { store, clock } = this.#plan;
    let result: Result | undefined;
    const read = async (): Promise<void> => {
      const stored = await store.job(job.id);
      result = stored && (await use({ store, job, stored }));
    };
    await endsWithin(clock, job.leaseMs / 6, read());
    return result;
  }
}

/** Shortens a backoff that would pass the deadline, so that the job gets one last attempt before it. */
function fitRetry({ nowMs, delayMs, isRequested }: Retry, row: FailureRow, end: Deadline | undefined): LimitedRetry {
  if (end === undefined) return { retryInMs: delayMs };
  const marginMs = isRequested ? 0 : Math.max(MARGIN_MS_MIN, (end.deadlineMs - row.failedAtMs) * MARGIN_SHARE);
  const leftMs = Math.floor(end.deadlineMs - marginMs - nowMs);
  if (delayMs < leftMs) return { retryInMs: delayMs };
  return !isRequested && leftMs >= MARGIN_MS_MIN ? { retryInMs: leftMs } : { end };
}

/**
 * Another job in the chunk may have caused the failure, so the job is always retried, and has the second half of its
 * time to run alone. The jobs of a chunk need that time, so a backoff that would use all of it ends where it begins.
 */
function fitSharedRetry(run: FailedRun, retry: Retry, row: FailureRow, deadline: Deadline): LimitedRetry {
  const { nowMs, delayMs } = retry;
  const halfwayMs = Math.floor((row.failedAtMs + deadline.deadlineMs) / 2);
  const { retryInMs: fittedMs = 0, end } = fitRetry(retry, row, deadline);
  const isLast = end !== undefined || fittedMs < delayMs;
  // With 0, the decision does not depend on the clock of the next worker.
  void run.saveRunMeta({ aloneFromMs: isLast || nowMs + delayMs >= halfwayMs ? 0 : halfwayMs });
  return { retryInMs: isLast ? Math.max(0, Math.min(fittedMs, halfwayMs - nowMs)) : delayMs };
}
