/**
 * The stored form of a schedule's job. Its levels, meta and backoff lie beside it, because a scheduler of release 0.5.0
 * passes every field of `job` to its store, and hashes them all.
 */
import type { NewJob } from '@holdfast/contract';
import {
  backoffForPrevious,
  hashOf,
  levelsToStore,
  readEarlierScheduledJob,
  readJobFacts,
  scheduledJobForPrevious,
} from '@holdfast/contract/internal';
import { type ScheduleDraft, TIME_MS_MAX, withoutUndefined } from '../schedule-options.js';

export type StoredJob = Omit<ScheduleDraft['job'], 'payload' | 'levels' | 'meta'> & {
  readonly payload: string | { readonly base64: string };
  readonly laterOptions?: object;
};

export interface StoredJobFields {
  readonly job: StoredJob;
  /** Release 0.5.0 keeps this field when it replaces `job`, so it counts only while `of` is the hash of that job. */
  readonly jobFacts?: (Pick<NewJob, 'meta' | 'backoff'> & { readonly of: string; readonly levels: number }) | undefined;
}

/** The order of the fields is part of the definition's hash. */
export function storedJob({ key, job: given }: ScheduleDraft): StoredJobFields {
  const { name, payload, priority, maxAttempts, timeoutMs, expiresInMs, group, cost, meta } = given;
  const backoff = given.backoff && backoffForPrevious(given.backoff);
  const { headers, laterOptions } = scheduledJobForPrevious(given, { key, tickAtMs: TIME_MS_MAX });
  const job = {
    name,
    payload: typeof payload === 'string' ? payload : { base64: Buffer.from(payload).toString('base64') },
    ...withoutUndefined({ priority, maxAttempts, backoff, timeoutMs, expiresInMs, headers, group, cost, laterOptions }),
  };
  const facts = withoutUndefined({ meta, backoff: backoff === given.backoff ? undefined : given.backoff });
  return { job, jobFacts: { of: optionsHash(job), levels: levelsToStore(given), ...facts } };
}

/** @returns with `earlierJob` if release 0.5.0 or an earlier one has stored the job */
export function readJob({ job, jobFacts }: StoredJobFields): Pick<ScheduleDraft, 'job'> & { earlierJob?: StoredJob } {
  const { payload: stored, headers, laterOptions: _, ...options } = job;
  const payload = typeof stored === 'string' ? stored : new Uint8Array(Buffer.from(stored.base64, 'base64'));
  if (jobFacts?.of !== optionsHash(job))
    return { job: { ...options, payload, ...readEarlierScheduledJob(job) }, earlierJob: job };
  const { levels, meta, backoff } = jobFacts;
  return { job: { ...options, ...(backoff && { backoff }), payload, levels, ...readJobFacts(levels, headers, meta) } };
}

function optionsHash({ payload: _, ...options }: StoredJob): string {
  return hashOf(options);
}
