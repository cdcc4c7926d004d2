import type { JobResponse, JobsQuery, JobsResponse } from '@holdfast/contract';
import { byDueTime } from '@holdfast/contract/internal/filter';
import { infiniteQueryOptions, keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import type { QueryParameters } from '../mount.js';
import { getJson } from './http.js';
import { ApiProblem } from './problem.js';
import { shouldRetry } from './query-client.js';

export const PAGE_ROWS = 50;
const STOPPING_REFRESH_MS = 1_000;
const STREAMING_REFRESH_MS = 750;
/** No event announces a job's first output, which usually comes this soon after its start. */
const FIRST_OUTPUT_MS = 10_000;
/**
 * The most jobs to scan per request. Stores also limit each scan to a fraction of a second, so progress stays visible.
 */
const SEARCH_SCAN_MAX = 100_000;
/** With the doubling delays between them, these outlast a throttler's window of a minute. */
const THROTTLED_RETRIES_MAX = 8;

/** A scan of several requests is repeated only on request. A long one can reach a rate limit, and then slows down. */
export const SCAN_ONCE = {
  gcTime: 0,
  refetchOnWindowFocus: false,
  refetchOnReconnect: false,
  retry: (failures: number, error: Error): boolean =>
    error instanceof ApiProblem && error.status === 429
      ? failures < THROTTLED_RETRIES_MAX
      : shouldRetry(failures, error),
} as const;

export type JobsFilter = Omit<JobsQuery, 'limit' | 'cursor' | 'scanMax' | 'preview' | 'dueAfter'>;
type Row = JobsResponse['rows'][number];

/** While the next page loads, the previous page stays visible, unless the filter has changed. */
export function jobsQuery(filter: JobsFilter, cursor: string | undefined, refresh: RefreshOptions) {
  const filterKey = { ...filter };
  return queryOptions({
    queryKey: ['jobs', filterKey, cursor],
    queryFn: ({ signal }) => getJobs({ ...filterKey, ...firstBatch(filter, cursor) }, signal),
    placeholderData: (previous, previousQuery) =>
      JSON.stringify(previousQuery?.queryKey[1]) === JSON.stringify(filterKey) ? keepPreviousData(previous) : undefined,
    ...refresh,
  });
}

interface BatchParameters {
  readonly cursor?: string | undefined;
  readonly limit: number;
  readonly durationMinMs?: number | undefined;
  readonly dueAfter?: string | undefined;
}

/** In the order by due time, a page's cursor is the job before it. An extra row shows whether another page follows. */
function firstBatch({ sort }: JobsFilter, cursor: string | undefined): BatchParameters {
  return sort === 'due' ? { dueAfter: cursor, limit: PAGE_ROWS + 1 } : { cursor, limit: PAGE_ROWS };
}

/** The requests that together fill one page of search results. Changing `run` restarts the search. */
export function jobSearchQuery(filter: JobsFilter, cursor: string | undefined, run: number) {
  return infiniteQueryOptions({
    queryKey: ['jobSearch', filter, cursor, run],
    queryFn: ({ pageParam, signal }) => getJobs({ ...filter, ...pageParam, scanMax: SEARCH_SCAN_MAX }, signal),
    initialPageParam: firstBatch(filter, cursor),
    getNextPageParam: ({ rows, next }, batches, { limit }): BatchParameters | undefined => {
      if (next === undefined) return undefined;
      if (filter.sort === 'due') return { ...firstBatch(filter, cursor), cursor: next };
      if (filter.sort !== 'slowest')
        return rows.length < limit ? { cursor: next, limit: limit - rows.length } : undefined;
      // Only a job that is at least as slow as the last row can still enter the page.
      return { cursor: next, limit, durationMinMs: firstOf(batches, 'slowest')[PAGE_ROWS - 1]?.durationMs };
    },
    ...SCAN_ONCE,
  });
}

export type JobSort = keyof typeof ORDERS;

const ORDERS = {
  slowest: (one: Row, other: Row) => (other.durationMs ?? 0) - (one.durationMs ?? 0),
  due: byDueTime,
};

/**
 * One page of the first jobs in all responses, each of which has the first of the jobs that it scanned. A job that was
 * running at the first response can be in a later one too.
 */
export function firstOf(batches: readonly JobsResponse[], sort: JobSort): JobsResponse['rows'] {
  const latest = new Map(batches.flatMap(({ rows }) => rows).map((row) => [row.id, row]));
  return [...latest.values()].sort(ORDERS[sort]).slice(0, firstBatch({ sort }, undefined).limit);
}

/** Whether the server stopped before it had filled the page or checked every job. */
export function isUnfinished(response: JobsResponse): boolean {
  if (response.next === undefined) return false;
  return response.rows.length < (response.scan === undefined ? 1 : PAGE_ROWS);
}

function getJobs(parameters: QueryParameters, signal: AbortSignal): Promise<JobsResponse> {
  return getJson<JobsResponse>(['jobs'], { ...parameters, preview: 'true' }, signal);
}

export function jobQuery(id: string, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['job', id],
    queryFn: ({ signal }) => getJson<JobResponse>(['jobs', id], {}, signal),
    ...refresh,
    refetchInterval: ({ state }) => {
      const { refetchInterval } = refresh;
      if (refetchInterval === false) return false;
      if (state.error === null && expectsOutput(state.data)) return STREAMING_REFRESH_MS;
      return isStopping(state.data) ? STOPPING_REFRESH_MS : refetchInterval;
    },
  });
}

function expectsOutput(response: JobResponse | undefined): boolean {
  if (response?.job.lease === undefined) return false;
  return response.stream !== undefined || response.serverTimeMs - response.job.lease.leasedAtMs < FIRST_OUTPUT_MS;
}

/**
 * Whether a cancelled job's handler is still running. This changes no count and emits no event, so it must be polled.
 */
function isStopping(response: JobResponse | undefined): boolean {
  const run = response?.cancelledRun;
  return run?.known === true && run.endedAtMs === undefined;
}
