import type { DeadGroupsQuery, DeadGroupsResponse, JobResponse } from '@holdfast/contract';
import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';
import { PAGE_ROWS } from './jobs.js';

export type DeadGroupsFilter = Omit<DeadGroupsQuery, 'limit' | 'cursor'>;

export function deadGroupsQuery(filter: DeadGroupsFilter, cursor: string | undefined, refresh: RefreshOptions) {
  const filterKey = { ...filter };
  return queryOptions({
    queryKey: ['deadGroups', filterKey, cursor],
    queryFn: ({ signal }) =>
      getJson<DeadGroupsResponse>(['dead', 'groups'], { ...filterKey, limit: PAGE_ROWS, cursor }, signal),
    placeholderData: (previous, previousQuery) =>
      JSON.stringify(previousQuery?.queryKey[1]) === JSON.stringify(filterKey) ? keepPreviousData(previous) : undefined,
    ...refresh,
  });
}

/** The job whose stack stands for a group. The stack hardly changes, so it is read once. */
export function exampleJobQuery(id: string) {
  return queryOptions({
    queryKey: ['deadGroupExample', id],
    queryFn: ({ signal }) => getJson<JobResponse>(['jobs', id], {}, signal),
    placeholderData: keepPreviousData,
    staleTime: 'static',
    gcTime: 0,
  });
}
