import type { JobIds } from '../rows/job-ids.js';
import type { SqlDatabase } from '../statements.js';
import type { EnqueueCall } from './enqueue-call.js';
import type { WrittenGroup } from './group-writer.js';
import { createdJob } from './job-writer.js';

/** A larger group gains little from saving round trips, and would be costly to send twice. */
const JOBS_MAX = 200;

/**
 * Stores a group in one round trip, on the assumption that all of its request ids and dedupe keys are new.
 * @returns `undefined` if it stored nothing, and `GroupWriter` has to decide
 */
export async function writeIfNew(
  { database, jobIds }: { readonly database: SqlDatabase; readonly jobIds: JobIds },
  calls: readonly EnqueueCall[],
  requestKeptMs: number,
): Promise<WrittenGroup | undefined> {
  const jobs = calls.flatMap((call) => call.jobs.map(({ row }) => row));
  if (database.enqueueIfNew === undefined || jobs.length > JOBS_MAX) return undefined;
  let end = 0;
  const requests = calls.flatMap(({ request, jobs: { length } }) => {
    end += length;
    return request === undefined ? [] : { ...request, jobs: length, first: end - length };
  });
  const keyNames = [...new Set(calls.flatMap(({ keys }) => [...keys.keys()]))];
  const repeatsKey = keyNames.length < jobs.filter(({ dedupe_key }) => dedupe_key !== null).length;
  if (repeatsKey || new Set(requests.map(({ id }) => id)).size < requests.length) return undefined;
  const starts = await database.enqueueIfNew({ jobs, keyNames, requests, requestKeptMs, idPrefix: jobIds.prefix });
  if (starts.length === 0) return undefined;
  const results = starts.map((row) => createdJob(row, jobIds));
  return { outcomes: calls.map((call) => results.splice(0, call.jobs.length)), starts };
}
