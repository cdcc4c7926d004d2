import type { JobDetail, JobRow, LeaseFacts, LeaseRow, Payload } from '@holdfast/contract';
import { backoffDetail, errorSummary } from '@holdfast/contract/internal';
import { attemptLimitOf, DEFAULT_COST, levelsField, payloadBytes } from '@holdfast/contract/rules';
import { followedJob } from '../jobs/dedupe-keys.js';
import { jobsAhead } from '../jobs/job-fields.js';
import type { JobTable } from '../jobs/job-table.js';
import type { LiveJob, MemoryJob, MemoryLease } from '../jobs/memory-job.js';
import { lastErrorOf } from './job-matches.js';

export function toRow(table: JobTable, job: MemoryJob, monotonicMs: number): JobRow {
  const { id, state, attempts, enqueuedAtMs, runAtMs, updatedAtMs } = job;
  const { queue, name, priority } = job.shape;
  const lastError = listedError(job);
  const until = table.keptUntilMs(job);
  return {
    id,
    queue,
    name,
    state,
    ...(job.suspended ? { suspended: true } : {}),
    ...(job.group === undefined ? {} : { group: job.group }),
    priority,
    attempts,
    maxAttempts: attemptLimitOf(job.shape.maxAttempts, job.runMeta),
    enqueuedAtMs,
    runAtMs,
    updatedAtMs,
    payloadBytes: payloadBytes([job.payload]),
    ...(job.expiresAtMs === undefined ? {} : { expiresAtMs: job.expiresAtMs }),
    ...(until === undefined ? {} : { keptUntilMs: until }),
    ...(job.lease === undefined ? {} : { lease: toLeaseFacts(job.lease, monotonicMs) }),
    ...(lastError === undefined ? {} : { lastError }),
  };
}

/** Copies mutable values, so that callers cannot modify the stored job. */
export function toDetail(table: JobTable, job: MemoryJob, monotonicMs: number): JobDetail {
  const ahead = jobsAhead(table.uncompleted, job);
  const followed = followedJob(table.uncompleted, job);
  return {
    ...toRow(table, job, monotonicMs),
    payload: copyOf(job.payload),
    ...structuredClone(job.extras),
    ...levelsField(job.levels),
    ...(job.runMeta && { runMeta: structuredClone(job.runMeta) }),
    ...backoffDetail(job.shape.backoff),
    ...(job.dedupe === undefined ? {} : { dedupeKey: job.dedupe.key }),
    ...(hasBusinessKey(job) && { hasBusinessKey: true }),
    ...(job.noticeTag === undefined ? {} : { noticeTag: job.noticeTag }),
    ...(followed === undefined ? {} : { follows: followed.id }),
    ...(job.cost === DEFAULT_COST ? {} : { cost: job.cost }),
    ...(job.result === undefined ? {} : { result: copyOf(job.result) }),
    ...(job.resultLost ? { resultLost: true } : {}),
    ...(ahead === undefined ? {} : { ahead: { value: ahead, relation: 'exact' } }),
    ...progressOf(job),
    attemptLog: structuredClone(job.attemptLog),
    acts: structuredClone(job.acts),
    ...(job.clonedFrom === undefined ? {} : { clonedFrom: job.clonedFrom }),
    ...(job.cancelCause === undefined ? {} : { cancelCause: job.cancelCause }),
  };
}

export function toLeaseRow(job: LiveJob, monotonicMs: number): LeaseRow {
  const { id, attempts, lease } = job;
  const { queue, name } = job.shape;
  const { extensions } = lease;
  const progress = progressOf(job);
  return {
    id,
    queue,
    name,
    attempt: attempts,
    maxAttempts: attemptLimitOf(job.shape.maxAttempts, job.runMeta),
    ...toLeaseFacts(lease, monotonicMs),
    extensions,
    ...progress,
  };
}

export function copyOf(payload: Payload): Payload {
  return typeof payload === 'string' ? payload : Uint8Array.from(payload);
}

function toLeaseFacts(
  { worker, token, leasedAtMs, leaseMs, deadlineMs }: MemoryLease,
  monotonicMs: number,
): LeaseFacts {
  return { worker, token, leasedAtMs, leaseMs, remainingMs: deadlineMs - monotonicMs };
}

function progressOf({ attemptLog }: MemoryJob): { readonly progress?: string } {
  const progress = attemptLog.at(-1)?.progress;
  return progress === undefined ? {} : { progress };
}

function listedError(job: MemoryJob): JobRow['lastError'] {
  const error = lastErrorOf(job);
  return error === undefined ? undefined : { class: error.class, message: errorSummary(error.message) };
}

function hasBusinessKey({ dedupe, state, acts }: MemoryJob): boolean {
  return dedupe?.until === 'deleted' && state !== 'cancelled' && acts.every(({ act }) => act !== 'transfer');
}
