import type { JobsResponse } from '@holdfast/contract';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import { isUnfinished, type JobsFilter, jobSearchQuery, jobsQuery } from '../../api/jobs.js';
import type { RefreshOptions } from '../../live/refresh.js';

/** A search that needs more than one request to fill a page. */
export interface LongSearch {
  readonly status: 'running' | 'stopped' | 'done';
  /** Everything found so far, as one page. */
  readonly response: JobsResponse;
  readonly error: Error | null;
  stop(): void;
  resume(): void;
  restart(): void;
}

/**
 * One page of jobs. If the first response does not fill it, the search continues until the page is full, every job
 * has been checked, or the user stops it. Such a page is not refreshed periodically, because that would never end.
 */
export function useJobSearch(filter: JobsFilter, cursor: string | undefined, refresh: RefreshOptions) {
  const first = useQuery({ ...jobsQuery(filter, cursor, refresh), enabled: ({ state }) => !isUnfinished(state.data) });
  const start = !first.isPlaceholderData && isUnfinished(first.data) ? first.data : undefined;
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
    response: joined(data?.pages ?? [start], cursor === undefined),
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

function joined(batches: readonly JobsResponse[], isFirstPage: boolean): JobsResponse {
  const last = batches.at(-1)!;
  const rows = batches.flatMap((batch) => batch.rows);
  const scanned = batches.reduce((sum, { scan }) => sum + (scan?.scanned ?? 0), 0);
  const exhausted = last.next === undefined;
  const total = { value: rows.length, relation: isFirstPage && exhausted ? 'exact' : 'atLeast' } as const;
  return { ...last, rows, total, scan: { ...batches[0]?.scan, scanned, exhausted } };
}
