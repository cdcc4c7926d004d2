import type { GroupsResponse, LimitActionResponse, LimitsResponse, SetLimitsBody } from '@holdfast/contract';
import { keepPreviousData, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { invalidateAfterAction } from './actions.js';
import { getJson, postJson } from './http.js';

export function limitsQuery(queue: string, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['limits', queue],
    queryFn: ({ signal }) => getJson<LimitsResponse>(['limits'], { queue }, signal),
    ...refresh,
  });
}

export interface GroupsFilter {
  readonly queue: string;
  readonly prefix: string | undefined;
  readonly heldByDeadJob: boolean;
}

export function groupsQuery(filter: GroupsFilter, refresh: RefreshOptions) {
  const parameters = { ...filter, heldByDeadJob: filter.heldByDeadJob ? 'true' : undefined };
  return queryOptions({
    queryKey: ['groups', filter],
    queryFn: ({ signal }) => getJson<GroupsResponse>(['groups'], parameters, signal),
    placeholderData: keepPreviousData,
    ...refresh,
  });
}

export function useSetLimits() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: SetLimitsBody) => postJson<LimitActionResponse>(['limits', 'set'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}
