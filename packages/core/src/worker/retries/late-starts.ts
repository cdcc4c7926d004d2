/** Applies the limits that a job has reached while no worker had it, as in a crash or a pause. See README.md. */
import type { JobError } from '@holdfast/contract';
import type { RetryEnd } from '../../errors/job-error.js';
import { expiresAtMsOf } from '../../steps/retry/job-expiry.js';
import { crashRowOf, reachesCrashLimit } from '../crashes/crash-rows.js';
import { hasCrashedInLastAttempt } from './built-in-attempts.js';
import { type Deadline, expiryDeadline, type ReadJob, retryForDeadline, tickDeadline } from './deadlines.js';
import { endedRunsOf, failureRowOf, hasFailed, isOfClient } from './failure-rows.js';

/** Why an attempt must not start, and the job's last error. */
export interface RejectedStart {
  readonly end: RetryEnd;
  readonly error: JobError;
}

/** Stands in for the last error of a job that has never failed. */
const EXPIRED: JobError = {
  class: 'JobExpired',
  message: 'The job went back to its queue after a rate limit, a pause or a shutdown, and expired there.',
  origin: 'expiry',
};

export async function rejectedStart(read: ReadJob, maxCrashes: number): Promise<RejectedStart | undefined> {
  const end = crashLimit(read, maxCrashes) ?? (await missedByClient(read)) ?? (await passedExpiry(read));
  if (end === undefined) return undefined;
  // The errors in the history of a first attempt are from before a redrive.
  const failed = read.job.attempt === 1 ? undefined : read.stored.attemptLog.findLast(({ error }) => error);
  return { end, error: failed?.error ?? EXPIRED };
}

function crashLimit({ job, stored }: ReadJob, maxCrashes: number): RetryEnd | undefined {
  const row = crashRowOf(job, stored.attemptLog);
  if (reachesCrashLimit(job, row, maxCrashes)) return { endedBy: 'maxCrashes', crashes: row.counted };
  return hasCrashedInLastAttempt(job) ? { endedBy: 'maxAttempts' } : undefined;
}

/** A gateway's clients choose their own delays, so no worker has decided on this retry. */
async function missedByClient(read: ReadJob): Promise<Deadline | undefined> {
  const { job, stored } = read;
  const [last] = endedRunsOf(stored);
  if (job.attempt === 1 || last === undefined || !isOfClient(last) || !hasFailed(last)) return undefined;
  const row = failureRowOf(stored, job.leaseMs)!;
  const deadline = retryForDeadline(job, row);
  if (deadline !== undefined && last.endedAtMs! > deadline.deadlineMs) return deadline;
  // If this delivery fails too, the job can be ended only at the next one.
  const runMs = Math.max(stored.runAtMs, last.endedAtMs!) - last.startedAtMs;
  const tick = await tickDeadline(read, row, { failures: job.attempt - 1, runMs });
  return tick !== undefined && claimedAtMsOf(read) >= tick.deadlineMs ? tick : undefined;
}

function passedExpiry(read: ReadJob): Promise<Deadline | undefined> | undefined {
  const { job, stored } = read;
  const { interruptedAttempt, postponed } = job.runMeta ?? {};
  if (claimedAtMsOf(read) <= expiresAtMsOf(stored) || interruptedAttempt === job.attempt) return undefined;
  // A flow cancels the expired jobs that it has kept from their first start.
  if (postponed !== undefined) return postponed.hadStarted ? expiryDeadline(read) : undefined;
  // After a delay that the job asked for, the retry of a step checks the expiry itself, so that its `catch` runs. The
  // other such delay is a snooze without a record, as on a full disk or under a worker of release 0.5.0.
  const before = stored.attemptLog.at(-2);
  const hasAskedToWait = before?.outcome === 'released' && stored.runAtMs > before.endedAtMs! && !job.crashes;
  const isRescheduled = stored.acts.some(({ act, atMs }) => act === 'reschedule' && atMs >= (before?.endedAtMs ?? 0));
  return hasAskedToWait && !isRescheduled ? undefined : expiryDeadline(read);
}

function claimedAtMsOf({ stored }: ReadJob): number {
  return stored.attemptLog.at(-1)!.startedAtMs;
}
