import type { JobError, JobFilter } from '@holdfast/contract';
import { matchesDuration, matchesRelations, summarizeAttempt } from '@holdfast/contract/internal';
import { errorKind, isInternalQueue, payloadHas, TextSearch } from '@holdfast/contract/rules';
import type { MemoryJob } from '../jobs/memory-job.js';

export function jobMatches(job: MemoryJob, filter: JobFilter): boolean {
  return matchesScope(job, filter) && hasTimes(job, filter) && hasError(job, filter) && hasContents(job, filter);
}

/** Whether state, queue and name match. */
export function matchesScope({ state, shape }: MemoryJob, filter: JobFilter): boolean {
  return (
    (filter.state === undefined || filter.state === state) &&
    (filter.queue === undefined ? !isInternalQueue(shape.queue) : filter.queue === shape.queue) &&
    (filter.name === undefined || filter.name === shape.name)
  );
}

/** Returns the last error of a dead or retrying job. */
export function lastErrorOf(job: MemoryJob): JobError | undefined {
  const retrying = job.state === 'scheduled' && job.attempts > 0;
  if (job.state !== 'dead' && !retrying) return undefined;
  return job.failure ?? job.attemptLog.findLast((attempt) => attempt.error !== undefined)?.error;
}

function hasTimes({ enqueuedAtMs, updatedAtMs }: MemoryJob, filter: JobFilter): boolean {
  const { enqueuedFromMs = 0, enqueuedBeforeMs = Number.POSITIVE_INFINITY } = filter;
  const { updatedFromMs = 0, updatedBeforeMs = Number.POSITIVE_INFINITY } = filter;
  return (
    enqueuedAtMs >= enqueuedFromMs &&
    enqueuedAtMs < enqueuedBeforeMs &&
    updatedAtMs >= updatedFromMs &&
    updatedAtMs < updatedBeforeMs
  );
}

function hasError(job: MemoryJob, { errorClass, errorText, errorFingerprint }: JobFilter): boolean {
  if (errorClass === undefined && errorText === undefined && errorFingerprint === undefined) return true;
  const error = lastErrorOf(job);
  return (
    error !== undefined &&
    (errorClass === undefined || error.class === errorClass) &&
    (errorText === undefined || new TextSearch(errorText).inError(error)) &&
    (errorFingerprint === undefined || (job.state === 'dead' && errorKind(error).fingerprint === errorFingerprint))
  );
}

function hasContents(job: MemoryJob, filter: JobFilter): boolean {
  const { id, attempts, payload, shape, noticeTag, extras, attemptLog } = job;
  const lastWorker = attemptLog.at(-1)?.worker;
  return (
    (filter.id === undefined || id.startsWith(filter.id)) &&
    (filter.group === undefined || filter.group === job.group) &&
    matchesRelations({ noticeTag, meta: extras.meta, lastWorker, dedupeKey: job.dedupe?.key }, filter) &&
    matchesDuration(summarizeAttempt(attemptLog.at(-1)).durationMs, filter) &&
    attempts >= (filter.attemptsMin ?? 0) &&
    (filter.payload === undefined || payloadHas(payload, filter.payload)) &&
    (filter.text === undefined ||
      new TextSearch(filter.text).inJob({ name: shape.name, payload, lastError: lastErrorOf(job) }))
  );
}
