import type { RetryGroup, RetryGroupsResponse } from '@holdfast/contract';
import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';
import { type JobsFilter, PAGE_ROWS, SCAN_ONCE } from './jobs.js';

export function retryGroupsQuery(filter: JobsFilter, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['retryGroups', filter],
    queryFn: ({ signal }) => getGroups(filter, undefined, signal),
    ...refresh,
  });
}

/** The requests that together count all retrying jobs. Changing `run` restarts the count. */
export function retryGroupScanQuery(filter: JobsFilter, run: number) {
  return infiniteQueryOptions({
    queryKey: ['retryGroupScan', filter, run],
    queryFn: ({ pageParam, signal }) => getGroups(filter, pageParam, signal),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: ({ next }) => next,
    ...SCAN_ONCE,
  });
}

function getGroups(filter: JobsFilter, cursor: string | undefined, signal: AbortSignal): Promise<RetryGroupsResponse> {
  return getJson<RetryGroupsResponse>(['retrying', 'groups'], { ...filter, cursor }, signal);
}

/** One page of the largest groups in all responses. Each keeps its first example. */
export function joinedGroups(batches: readonly RetryGroupsResponse[]): RetryGroup[] {
  const groups = new Map<string, RetryGroup>();
  for (const group of batches.flatMap((batch) => batch.groups)) {
    const first = groups.get(group.fingerprint);
    groups.set(group.fingerprint, first === undefined ? group : joined(first, group));
  }
  return [...groups.values()].sort(largestFirst).slice(0, PAGE_ROWS);
}

function joined(first: RetryGroup, later: RetryGroup): RetryGroup {
  return {
    ...first,
    count: first.count + later.count,
    queues: summed([...first.queues, ...later.queues], ({ queue }) => queue),
    names: summed([...first.names, ...later.names], ({ name }) => name),
    nextAttemptAtMs: Math.min(first.nextAttemptAtMs, later.nextAttemptAtMs),
  };
}

function summed<Part extends { readonly count: number }>(
  parts: readonly Part[],
  keyOf: (part: Part) => string,
): Part[] {
  const sums = new Map<string, Part>();
  for (const part of parts) sums.set(keyOf(part), { ...part, count: part.count + (sums.get(keyOf(part))?.count ?? 0) });
  return [...sums.values()].sort(largestFirst);
}

function largestFirst(one: { readonly count: number }, other: { readonly count: number }): number {
  return other.count - one.count;
}
