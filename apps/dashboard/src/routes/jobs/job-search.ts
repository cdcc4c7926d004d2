import type { JobsResponse } from '@holdfast/contract';
import { formatDuePosition } from '@holdfast/contract/internal/filter';
import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import {
  firstOf,
  isUnfinished,
  type JobSort,
  type JobsFilter,
  jobSearchQuery,
  jobsQuery,
  PAGE_ROWS,
} from '../../api/jobs.js';
import type { RefreshOptions } from '../../live/refresh.js';
import { type Scan, useScan } from './use-scan.js';

/** A search that needs more than one request to fill a page, or a sorted search. */
export interface LongSearch extends Scan {
  /** Everything found so far, as one page. */
  readonly response: JobsResponse;
  readonly sort: JobSort | undefined;
}

export interface JobSearch {
  readonly first: UseQueryResult<JobsResponse>;
  readonly search?: LongSearch;
}

/**
 * One page of jobs. If the first response does not fill it, the search continues until the page is full, every job
 * has been checked, or the user stops it. A sorted search continues even then, because any job may come first. Such a
 * page is not refreshed periodically, because that would never end.
 */
export function useJobSearch(filter: JobsFilter, cursor: string | undefined, refresh: RefreshOptions): JobSearch {
  const sort = filter.sort === 'newest' ? undefined : filter.sort;
  const isLong = (response: JobsResponse | undefined) =>
    response !== undefined && (sort === 'slowest' || (sort ? response.next !== undefined : isUnfinished(response)));
  const first = useQuery({ ...jobsQuery(filter, cursor, refresh), enabled: ({ state }) => !isLong(state.data) });
  const start = !first.isPlaceholderData && isLong(first.data) ? first.data : undefined;
  const long = useScan(JSON.stringify([filter, cursor]), start, (run) => jobSearchQuery(filter, cursor, run));
  if (long === undefined) return { first };
  return { first, search: { ...long.scan, sort, response: joined(long.batches, cursor === undefined, sort) } };
}

function joined(batches: readonly JobsResponse[], isFirstPage: boolean, sort: JobSort | undefined): JobsResponse {
  const last = batches.at(-1)!;
  const rows = sort ? firstOf(batches, sort) : batches.flatMap((batch) => batch.rows);
  const scanned = batches.reduce((sum, { scan }) => sum + (scan?.scanned ?? 0), 0);
  const exhausted = last.next === undefined;
  const value = sort === 'due' ? batches.reduce((sum, { total }) => sum + total.value, 0) : rows.length;
  const total = { value, relation: isFirstPage && exhausted && sort !== 'due' ? 'exact' : 'atLeast' } as const;
  return { ...(sort ? batches[0]! : last), rows, total, scan: { ...batches[0]?.scan, scanned, exhausted } };
}

/** The jobs that are due first, as an ordinary page. It has no `next` during the scan, because that could skip jobs. */
export function duePage({ rows: found, next: _next, scan, ...rest }: JobsResponse): JobsResponse {
  const rows = found.slice(0, PAGE_ROWS);
  if (scan?.exhausted === false) return { ...rest, rows, scan };
  return { ...rest, rows, ...(found.length > PAGE_ROWS && { next: formatDuePosition(rows.at(-1)!) }) };
}
