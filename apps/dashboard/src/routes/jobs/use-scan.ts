import {
  type InfiniteData,
  type QueryKey,
  type UseInfiniteQueryOptions,
  useInfiniteQuery,
} from '@tanstack/react-query';
import { useEffect, useState } from 'react';

/** Work that the server does in several requests, each of which continues the one before. */
export interface Scan {
  readonly status: 'running' | 'stopped' | 'done';
  readonly error: Error | null;
  stop(): void;
  resume(): void;
  restart(): void;
}

/**
 * Sends the requests of a scan until it is complete, or the user stops it.
 * @param name identifies what is scanned
 * @param start a response that shows that a scan is needed. It stands in until the scan has its own.
 */
export function useScan<Response, Key extends QueryKey, Parameters>(
  name: string,
  start: Response | undefined,
  options: (run: number) => UseInfiniteQueryOptions<Response, Error, InfiniteData<Response>, Key, Parameters>,
): { readonly scan: Scan; readonly batches: readonly Response[] } | undefined {
  const [stoppedName, setStoppedName] = useState<string>();
  if (stoppedName !== undefined && stoppedName !== name) setStoppedName(undefined);
  const [run, setRun] = useState(0);
  const query = useInfiniteQuery({ ...options(run), enabled: start !== undefined });
  const { data, error, hasNextPage, isFetching, fetchNextPage, refetch } = query;
  const isStopped = stoppedName === name || (error !== null && !isFetching);
  // biome-ignore lint/correctness/useExhaustiveDependencies: after a fast response only `data` has changed.
  useEffect(() => {
    if (hasNextPage && !isFetching && !isStopped) void fetchNextPage();
  }, [data, hasNextPage, isFetching, isStopped, fetchNextPage]);
  if (start === undefined) return undefined;
  const isDone = data !== undefined && !hasNextPage;
  const scan: Scan = {
    status: isDone ? 'done' : isStopped ? 'stopped' : 'running',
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
  return { scan, batches: data?.pages ?? [start] };
}
