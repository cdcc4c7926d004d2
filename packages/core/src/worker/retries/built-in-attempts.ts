/** Counts the attempts of a job for which nobody has set `maxAttempts`. See README.md. */
import type { LeasedJob } from '@holdfast/contract';
import { DEFAULT_BACKOFF, DEFAULT_MAX_ATTEMPTS, levelOf } from '@holdfast/contract/internal';
import { stepBackoffMs } from '../../steps/step-policy.js';
import { type EffectiveJob, enqueuedLimitOf } from '../effective-job.js';

/** A cursor that contains a timestamp changes in every attempt, so progress must not restore attempts indefinitely. */
const RESTORATIONS_MAX = 100;

export function hasBuiltInAttempts(job: LeasedJob): boolean {
  return levelOf(job, 'maxAttempts') === 'builtIn';
}

/** The `maxAttempts` of such a job. With `retryForMs`, its last attempt is not known in advance. */
export function builtInLimitOf(job: LeasedJob): number | null {
  return job.meta?.retryForMs ? null : DEFAULT_MAX_ATTEMPTS + uncountedAttemptsOf(job);
}

/** The number of the attempt from which a backoff is computed. */
export function backoffAttemptOf(job: LeasedJob): number {
  return Math.max(1, job.attempt - uncountedAttemptsOf(job));
}

export function backoffMsOf(job: LeasedJob, backoff = DEFAULT_BACKOFF): number {
  return stepBackoffMs(backoff, backoffAttemptOf(job), `${job.id} ${job.token}`);
}

/** Returns the job after an attempt that has made progress, or the same object if that restores nothing. */
export function withRestoredAttempts(job: EffectiveJob): EffectiveJob {
  const { usedAttempts: _, ...kept } = job.runMeta ?? {};
  const count = (kept.restored?.count ?? 0) + 1;
  if (!hasBuiltInAttempts(job) || count > RESTORATIONS_MAX) return job;
  const restored = { ...job, runMeta: { ...kept, restored: { attempt: job.attempt, count } } };
  return { ...restored, maxAttempts: builtInLimitOf(restored), enqueuedMaxAttempts: enqueuedLimitOf(job) };
}

/**
 * With `retryForMs`, each row of failures and each crash uses one attempt.
 * @param startsRow Whether the running attempt has failed, and is the first of its row.
 * @returns `undefined` if every failure of the job counts
 */
export function usedAttemptsOf(job: LeasedJob, startsRow: boolean): number | undefined {
  if (!job.meta?.retryForMs || !hasBuiltInAttempts(job)) return undefined;
  const crashes = Math.min(job.crashes ?? 0, backoffAttemptOf(job) - 1);
  return (job.runMeta?.usedAttempts ?? 0) + crashes + Number(startsRow);
}

/** Whether a crash has used the job's last attempt. Its store did not know that limit, or the job would be dead. */
export function hasCrashedInLastAttempt(job: LeasedJob): boolean {
  if (job.crashes === undefined) return false;
  if (job.maxAttempts !== null) return job.attempt > job.maxAttempts;
  return (usedAttemptsOf(job, false) ?? 0) >= DEFAULT_MAX_ATTEMPTS;
}

function uncountedAttemptsOf({ runMeta }: LeasedJob): number {
  return runMeta === undefined ? 0 : Math.max(runMeta.restored?.attempt ?? 0, runMeta.clientAttempt ?? 0);
}
