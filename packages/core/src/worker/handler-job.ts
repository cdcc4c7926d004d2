import type { LeasedJob } from '@holdfast/contract';
import { visibleHeaders } from '@holdfast/contract/internal';
import { SCHEDULE_HEADER, scheduleOfHeaders } from '@holdfast/contract/rules';
import { WithBullWarnings } from '../options/bull-leftovers.js';
import type { Writable } from '../runtime/writable.js';
import { SCHEDULE_ID_HEADER } from '../schedules/ticks.js';
import type { Job } from './handler.js';

class HandlerJob extends WithBullWarnings implements Job {
  readonly id: Job['id'];
  readonly queue: Job['queue'];
  readonly name: Job['name'];
  readonly payload: Job['payload'];
  readonly priority: Job['priority'];
  readonly attempt: Job['attempt'];
  readonly maxAttempts: Job['maxAttempts'];
  readonly enqueuedAtMs: Job['enqueuedAtMs'];

  constructor(leased: LeasedJob, payload: unknown, store: object) {
    super(store);
    this.id = leased.id;
    this.queue = leased.queue;
    this.name = leased.name;
    this.payload = payload;
    this.priority = leased.priority;
    this.attempt = leased.attempt;
    this.maxAttempts = leased.maxAttempts;
    this.enqueuedAtMs = leased.enqueuedAtMs;
  }
}

/** The job as its handler receives it. */
export function toHandlerJob(leased: LeasedJob, payload: unknown, store: object): Job {
  const { timeoutMs, group } = leased;
  const headers = visibleHeaders(leased);
  const job: Writable<Job> = new HandlerJob(leased, payload, store);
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
