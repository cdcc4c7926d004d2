import type { LeasedJob } from '@holdfast/contract';
import { visibleHeaders } from '@holdfast/contract/internal';
import { SCHEDULE_HEADER, scheduleOfHeaders } from '@holdfast/contract/rules';
import type { Writable } from '../../runtime/writable.js';
import { SCHEDULE_ID_HEADER } from '../../schedules/ticks.js';
import type { Job } from './handler.js';

/** The job as its handler receives it. */
export function toHandlerJob(leased: LeasedJob, payload: unknown): Job {
  const { id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, timeoutMs, group } = leased;
  const headers = visibleHeaders(leased);
  const job: Writable<Job> = { id, queue, name, payload, priority, attempt, maxAttempts, enqueuedAtMs };
  // A spread would be slow: see `jobWith`.
  if (timeoutMs !== undefined) job.timeoutMs = timeoutMs;
  if (group !== undefined) job.group = group;
  if (headers === undefined) return job;
  const schedule = scheduleOfHeaders(headers);
  if (schedule === undefined) job.headers = headers;
  else {
    // Removed, so that a handler that forwards its headers does not mark other jobs as scheduled.
    const { [SCHEDULE_HEADER]: _tick, [SCHEDULE_ID_HEADER]: _id, ...own } = headers;
    job.schedule = schedule;
    if (Object.keys(own).length > 0) job.headers = own;
  }
  return job;
}
