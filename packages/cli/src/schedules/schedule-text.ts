import type {
  ActionOrigin,
  FailingJob,
  Schedule,
  ScheduleTiming,
  ScheduleWarning,
  TickOutcome,
} from '@holdfast/contract';
import { failingJobText } from '../jobs/failing-job-text.js';
import { timeText } from '../jobs/job-text.js';
import { counted, exactDuration } from '../terminal/format.js';

export interface ScheduleName {
  readonly queue: string;
  readonly key: string;
}

/** A binary payload becomes `payloadBase64`, as in a dump. */
export function scheduleJson(schedule: Schedule): object {
  const { payload, ...job } = schedule.job;
  if (typeof payload === 'string') return schedule;
  return { ...schedule, job: { ...job, payloadBase64: Buffer.from(payload).toString('base64') } };
}

export function nameText({ queue, key }: ScheduleName): string {
  return `schedule "${key}" of the queue "${queue}"`;
}

/** `0 3 * * * (Europe/Berlin)`, or `every 15 min, offset 3 min`. */
export function timingText({ cron, zone = 'UTC', everyMs, offsetMs }: ScheduleTiming): string {
  if (everyMs === undefined) return `${cron} (${zone})`;
  return `every ${exactDuration(everyMs)}${offsetMs ? `, offset ${offsetMs < 0 ? '-' : ''}${exactDuration(Math.abs(offsetMs))}` : ''}`;
}

export function outcomeText(outcome: TickOutcome): string {
  switch (outcome.kind) {
    case 'enqueued':
      return `enqueued ${outcome.jobId}${outcome.cancelledJobId ? `, cancelled ${outcome.cancelledJobId}` : ''}`;
    case 'manual':
      return `enqueued ${outcome.jobId} on request`;
    case 'skipped':
      return `skipped: ${outcome.previousJobId} had not ended`;
    case 'missed':
      return `missed ${outcome.atLeast ? 'at least ' : ''}${counted(outcome.count, 'tick')}`;
  }
}

export function previousJobText({ overlap }: Schedule['policy'], job: FailingJob): string {
  return `${overlap === 'skip' || overlap === 'wait' ? 'waits for' : 'last enqueued'} ${failingJobText(job)}`;
}

export function warningText(warning: ScheduleWarning): string {
  switch (warning.kind) {
    case 'overdue':
      return `A tick has been due since ${timeText(warning.dueAtMs)}. Check that the application is running.`;
    case 'skipping':
      return `The last ${counted(warning.ticks, 'tick')} were skipped, because job ${warning.jobId} had not ended.`;
    case 'undeclared':
      return 'No running process declares it, so it enqueues no jobs. Start the application, or remove the schedule.';
  }
}

export function originText({ actor, reason }: ActionOrigin): string {
  return reason === undefined ? actor : `${actor} (${reason})`;
}
