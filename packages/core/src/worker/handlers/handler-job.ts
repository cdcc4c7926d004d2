import type { LeasedJob } from '@holdfast/contract';
import { BULL_PROPERTIES, warnOfBullProperty } from '../../job-options/bull-leftovers.js';
import { watchedType } from '../../runtime/watched-objects.js';
import type { Writable } from '../../runtime/writable.js';
import type { Job } from './handler.js';
import { FieldsOf, WithGroup, WithHeaders, WithTimeout } from './job-fields.js';

const WatchedJob = watchedType(BULL_PROPERTIES, (job) => HandlerJob.warn(job));

class HandlerJob extends FieldsOf {
  readonly id: Job['id'];
  readonly queue: Job['queue'];
  readonly name: Job['name'];
  readonly payload: unknown;
  readonly priority: Job['priority'];
  readonly attempt: Job['attempt'];
  readonly maxAttempts: Job['maxAttempts'];
  readonly enqueuedAtMs: Job['enqueuedAtMs'];
  readonly #store: object;

  static warn(job: object): void {
    if (#store in job) warnOfBullProperty(job.#store, job.queue);
  }

  constructor(facts: Job, payload: unknown, store: object) {
    super(new WatchedJob());
    this.id = facts.id;
    this.queue = facts.queue;
    this.name = facts.name;
    this.payload = payload;
    this.priority = facts.priority;
    this.attempt = facts.attempt;
    this.maxAttempts = facts.maxAttempts;
    this.enqueuedAtMs = facts.enqueuedAtMs;
    this.#store = store;
  }
}

/** Restores the warnings of a job that was copied to an isolate. It has no store, so they are process warnings. */
export function toIsolatedJob(copy: Job): Job {
  return Object.assign(new HandlerJob(copy, copy.payload, process), copy);
}

/** The job as its handler receives it: plain data that warns if a property of BullMQ's jobs is read. */
export function toHandlerJob(leased: LeasedJob, payload: unknown, store: object): Job {
  const { timeoutMs, group, headers, meta } = leased;
  const job: Writable<Job> = new HandlerJob(leased, payload, store);
  if (timeoutMs !== undefined) new WithTimeout(job).timeoutMs = timeoutMs;
  if (group !== undefined) new WithGroup(job).group = group;
  if (headers !== undefined) new WithHeaders(job).headers = headers;
  if (meta?.schedule !== undefined) job.schedule = { ...meta.schedule };
  return job;
}
