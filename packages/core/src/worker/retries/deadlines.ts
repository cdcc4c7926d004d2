/** Finds the time by which a retry must start. See README.md. */
import type { JobDetail, JobStore, LeasedJob } from '@holdfast/contract';
import { DEFAULT_MAX_ATTEMPTS, levelOf } from '@holdfast/contract/internal';
import type { RetryEnd } from '../../errors/job-error.js';
import { holdingQueues } from '../../flows/retention/dead-members.js';
import { calendarOf } from '../../schedules/calendar/calendar.js';
import { scheduleId } from '../../schedules/storage/schedule-record.js';
import { ScheduleTable } from '../../schedules/storage/schedule-table.js';
import { tickLostAtMs } from '../../schedules/ticks.js';
import type { FailedAttempt } from '../../steps/recording/step-parts.js';
import { expiredAmong, expiresAtMsOf } from '../../steps/retry/job-expiry.js';
import { readSteps } from '../../steps/storage/read-steps.js';
import type { FailureRow } from '../../steps/storage/step-records.js';

/** With fewer, a short outage would kill ticks that were about to succeed. */
const TICK_FAILURES_MIN = 5;

/** No retry may start after `deadlineMs`. */
export type Deadline = RetryEnd & { readonly deadlineMs: number };

/** A claimed job, which has the options that apply, and what its store has of it. */
export interface ReadJob {
  readonly store: JobStore;
  readonly job: LeasedJob;
  readonly stored: JobDetail;
}

/** Whether a deadline may apply to the retry after this many failures. It does not read the store. */
export function mayHaveDeadline(job: LeasedJob, failures: number): boolean {
  if (job.meta === undefined) return false;
  return Boolean(job.meta.retryForMs) || Number.isFinite(expiresAtMsOf(job)) || mayLoseTick(job, failures);
}

export async function earliestDeadline(
  read: ReadJob,
  row: FailureRow,
  failed: FailedAttempt,
): Promise<Deadline | undefined> {
  const others = await Promise.all([expiryDeadline(read), tickDeadline(read, row, failed)]);
  return [retryForDeadline(read.job, row), ...others]
    .filter((one) => one !== undefined)
    .sort((one, other) => one.deadlineMs - other.deadlineMs)[0];
}

export function retryForDeadline(job: LeasedJob, { failedAtMs }: FailureRow): Deadline | undefined {
  const retryForMs = job.meta?.retryForMs;
  return retryForMs ? { endedBy: 'retryForMs', deadlineMs: failedAtMs + retryForMs } : undefined;
}

export async function expiryDeadline({ store, stored }: ReadJob): Promise<Deadline | undefined> {
  const expired = await expiredAmong(store, [stored], Number.POSITIVE_INFINITY);
  return expired.size > 0 ? { endedBy: 'expiry', deadlineMs: expiresAtMsOf(stored) } : undefined;
}

/** The retry must also end in time, so the deadline is earlier by the length of the failed run. */
export async function tickDeadline(
  { store, job, stored }: ReadJob,
  row: FailureRow,
  { failures, attemptsSetBy, runMs }: FailedAttempt,
): Promise<Deadline | undefined> {
  if (attemptsSetBy === 'step' || !mayLoseTick(job, failures)) return undefined;
  const { queue, group, meta } = job;
  const { record } = (await new ScheduleTable(store).get([scheduleId(queue, meta!.schedule!.key)])).schedules[0] ?? {};
  const lostAtMs = record && tickLostAtMs(record, job.id);
  if (record === undefined || lostAtMs === undefined) return undefined;
  // The death of a job that holds its group would stop the later ticks too.
  if (group !== undefined && (await holdingQueues(store, [queue])).has(queue)) return undefined;
  const hasSetAttempts = attemptsSetBy !== undefined || originOfAttempts(job) !== 'builtIn';
  const hadOutlastedTick = (calendarOf(record.timing)(job.enqueuedAtMs) ?? lostAtMs) < row.startedAtMs;
  if (hasSetAttempts || hadOutlastedTick) {
    const steps = await readSteps(store, stored, () => undefined);
    if (steps.some(({ state }) => state === 'completed')) return undefined;
  }
  return { endedBy: 'nextTick', deadlineMs: Math.floor(lostAtMs - runMs) };
}

function mayLoseTick(job: LeasedJob, failures: number): boolean {
  return job.meta?.schedule !== undefined && failures >= TICK_FAILURES_MIN && originOfAttempts(job) !== 'call';
}

/** Release 0.5.0 recorded who had set `maxAttempts` only if its value was the default. */
function originOfAttempts(job: LeasedJob): ReturnType<typeof levelOf> {
  return levelOf(job, 'maxAttempts') ?? (job.maxAttempts === DEFAULT_MAX_ATTEMPTS ? 'builtIn' : 'call');
}
