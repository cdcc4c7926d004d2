import type { JobsResponse } from '@holdfast/contract';
import { type UseQueryResult, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { isUnfinished, type JobsFilter, jobSearchQuery, jobsQuery, slowestOf } from '../../api/jobs.js';
import type { RefreshOptions } from '../../live/refresh.js';

/** A search that needs more than one request to fill a page, or a search for the slowest jobs. */
export interface LongSearch {
  readonly status: 'running' | 'stopped' | 'done';
  /** Everything found so far, as one page. */
  readonly response: JobsResponse;
  readonly isSorted: boolean;
  readonly error: Error | null;
  stop(): void;
  resume(): void;
  restart(): void;
}

export interface JobSearch {
  readonly first: UseQueryResult<JobsResponse>;
  readonly search?: LongSearch;
}

/**
 * One page of jobs. If the first response does not fill it, the search continues until the page is full, every job
 * has been checked, or the user stops it. A search for the slowest jobs continues even then, because any job may be
 * slower. Such a page is not refreshed periodically, because that would never end.
 */
export function useJobSearch(filter: JobsFilter, cursor: string | undefined, refresh: RefreshOptions): JobSearch {
  const isSorted = filter.sort === 'slowest';
  const isLong = (response: JobsResponse | undefined) => response !== undefined && (isSorted || isUnfinished(response));
  const first = useQuery({ ...jobsQuery(filter, cursor, refresh), enabled: ({ state }) => !isLong(state.data) });
  const start = !first.isPlaceholderData && isLong(first.data) ? first.data : undefined;
  const name = JSON.stringify([filter, cursor]);
  const [stoppedName, setStoppedName] = useState<string>();
  if (stoppedName !== undefined && stoppedName !== name) setStoppedName(undefined);
  const [run, setRun] = useState(0);
  const batches = useInfiniteQuery({ ...jobSearchQuery(filter, cursor, run), enabled: start !== undefined });
  const { data, error, hasNextPage, isFetching, fetchNextPage, refetch } = batches;
  const isStopped = stoppedName === name || (error !== null && !isFetching);
  // biome-ignore lint/correctness/useExhaustiveDependencies: after a fast response only `data` has changed.
  useEffect(() => {
    if (hasNextPage && !isFetching && !isStopped) void fetchNextPage();
  }, [data, hasNextPage, isFetching, isStopped, fetchNextPage]);
  if (start === undefined) return { first };
  const isDone = data !== undefined && !hasNextPage;
  const search: LongSearch = {
    status: isDone ? 'done' : isStopped ? 'stopped' : 'running',
    response: joined(data?.pages ?? [start], cursor === undefined, isSorted),
    isSorted,
    error,
    stop: () => setStoppedName(name),
    resume() {
      setStoppedName(undefined);
      if (error !== null) void (data === undefined ? refetch() : fetchNextPage());
    },
    restart() {
      setStoppedName(undefined);
      setRun(run + 1);
    },
  };
  return { first, search };
}

function joined(batches: readonly JobsResponse[], isFirstPage: boolean, isSorted: boolean): JobsResponse {
  const last = batches.at(-1)!;
  const rows = isSorted ? slowestOf(batches) : batches.flatMap((batch) => batch.rows);
  const scanned = batches.reduce((sum, { scan }) => sum + (scan?.scanned ?? 0), 0);
  const exhausted = last.next === undefined;
  const total = { value: rows.length, relation: isFirstPage && exhausted ? 'exact' : 'atLeast' } as const;
  return { ...(isSorted ? batches[0]! : last), rows, total, scan: { ...batches[0]?.scan, scanned, exhausted } };
}
