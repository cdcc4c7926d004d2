import { InvalidArgumentError, type NewJob, type ScheduleAction } from '@holdfast/contract';
import { checkInteger, DEFAULT_MAX_ATTEMPTS, isOwnLevel, levelOf, STORE_LIMITS } from '@holdfast/contract/internal';
import { calendarOf, firstTicks } from './calendar/calendar.js';
import { type Origin, withAction } from './changes.js';
import { TIME_MS_MAX } from './schedule-options.js';
import type { ScheduleRecord } from './storage/schedule-record.js';
import { tickJob } from './ticks.js';

/**
 * Returns a job for each tick from `fromMs` up to but not including `toMs`.
 * @throws InvalidArgumentError
 */
export function backfillJobs(record: ScheduleRecord, fromMs: number, toMs: number, nowMs: number): NewJob[] {
  checkInteger('fromMs', fromMs, 0, TIME_MS_MAX);
  checkInteger('toMs', toMs, fromMs, TIME_MS_MAX);
  const jobsMax = STORE_LIMITS.enqueueJobsMax;
  const ticks = firstTicks(calendarOf(record.timing), fromMs - 1, toMs - 1, jobsMax + 1);
  const future = ticks.find((tickMs) => tickMs > nowMs);
  if (future !== undefined) {
    const problem = `The range includes the tick at ${new Date(future).toISOString()}, which is in the future.`;
    throw new InvalidArgumentError('toMs', `${problem} End the range at that time or earlier.`);
  }
  if (ticks.length > jobsMax) {
    const latest = new Date(ticks[jobsMax]!).toISOString();
    const advice = `End it at ${latest} or earlier, and backfill the rest separately.`;
    throw new InvalidArgumentError('toMs', `The range has more than ${jobsMax} ticks. ${advice}`);
  }
  return ticks.map((tickMs) => tickJob(record, tickMs));
}

/** The forms in which earlier releases enqueued a job, which a request that one of them stored is compared with. */
export const EARLIER_FORMS = [
  withoutDefaultAttempts,
  (job: NewJob): NewJob => withoutScheduleId(withoutDefaultAttempts(job)),
];

function withoutDefaultAttempts(job: NewJob): NewJob {
  const { maxAttempts, ...rest } = job;
  return maxAttempts === DEFAULT_MAX_ATTEMPTS && !isOwnLevel(levelOf(job, 'maxAttempts')) ? rest : job;
}

function withoutScheduleId(job: NewJob): NewJob {
  const { scheduleId: _, ...meta } = job.meta ?? {};
  return { ...job, meta };
}

/** Adds a backfill to the history, unless it is a repeated request that is already there. */
export function withBackfill(
  record: ScheduleRecord,
  backfill: NonNullable<ScheduleAction['backfill']>,
  origin: Origin,
): ScheduleRecord {
  if (record.actions.some((action) => action.backfill?.firstJobId === backfill.firstJobId)) return record;
  return withAction(record, { kind: 'backfill', ...origin, backfill });
}
