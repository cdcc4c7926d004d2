import type { JobDetail, JobFilter, JobId, JobRow, JobStore } from '@holdfast/contract';
import { readPages, STORE_LIMITS } from '@holdfast/contract/internal';

/** Bounds the payloads in memory, and leaves database connections for the application. */
const CONCURRENT_READS = 8;

/** All jobs that match, newest first. */
export async function* matchingJobs(store: JobStore, filter: JobFilter, signal?: AbortSignal): AsyncGenerator<JobRow> {
  for await (const rows of matchingPages(store, filter, signal)) yield* rows;
}

/** Like `matchingJobs`, a page at a time. Skips empty pages, which a search may return at any point. */
export async function* matchingPages(
  store: Pick<JobStore, 'browse'>,
  filter: JobFilter,
  signal?: AbortSignal,
): AsyncGenerator<readonly JobRow[]> {
  const pages = readPages((request) => {
    signal?.throwIfAborted();
    return store.browse(filter, request);
  });
  for await (const { rows } of pages) if (rows.length > 0) yield rows;
}

/** The jobs with these ids, in order, without those that the store has deleted. Few bytes are read ahead. */
export async function* jobDetails(
  store: Pick<JobStore, 'job' | 'jobDetails'>,
  ids: readonly JobId[],
): AsyncGenerator<JobDetail> {
  for (let start = 0; start < ids.length;) {
    const jobs = await (store.jobDetails?.(ids.slice(start, start + STORE_LIMITS.pageRowsMax)) ??
      Promise.all(ids.slice(start, start + CONCURRENT_READS).map((id) => store.job(id))));
    start += jobs.length;
    yield* jobs.filter((job) => job !== undefined);
  }
}

/** Reduces a job to its list row, which has no payload, result or stack. */
export function rowOf(job: JobRow): JobRow {
  const { id, queue, name, state, priority, attempts, maxAttempts, enqueuedAtMs, runAtMs, updatedAtMs } = job;
  const { payloadBytes, expiresAtMs, keptUntilMs, lease, lastError, group, suspended } = job;
  return {
    ...{ id, queue, name, state, priority, attempts, maxAttempts, enqueuedAtMs, runAtMs, updatedAtMs, payloadBytes },
    ...(expiresAtMs === undefined ? {} : { expiresAtMs }),
    ...(keptUntilMs === undefined ? {} : { keptUntilMs }),
    ...(group === undefined ? {} : { group }),
    ...(suspended && { suspended }),
    ...(lease === undefined ? {} : { lease }),
    ...(lastError === undefined ? {} : { lastError }),
  };
}
