import type {
  GroupsResponse,
  JobsResponse,
  LimitActionResponse,
  LimitsResponse,
  SetLimitsBody,
} from '@holdfast/contract';
import { keepPreviousData, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { invalidateAfterAction } from './actions.js';
import { getJson, postJson } from './http.js';

const SCAN_MAX = 100_000;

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
  /** Lists only the ordered groups that such a job holds. */
  readonly heldBy: 'dead' | 'failing' | undefined;
}

export function groupsQuery(filter: GroupsFilter, refresh: RefreshOptions) {
  const { heldBy, ...others } = filter;
  const parameters = {
    ...others,
    heldByDeadJob: heldBy === 'dead' || undefined,
    heldByFailingJob: heldBy === 'failing' || undefined,
    exact: heldBy === undefined,
  };
  return queryOptions({
    queryKey: ['groups', filter],
    queryFn: ({ signal }) => getJson<GroupsResponse>(['groups'], parameters, signal),
    placeholderData: keepPreviousData,
    ...refresh,
  });
}

/** Searches all retained jobs if it must, so it is not polled. The response has at most one row. */
export function lastJobOfGroupQuery(queue: string, group: string) {
  return queryOptions({
    queryKey: ['lastJobOfGroup', queue, group],
    async queryFn({ signal }) {
      for (let cursor: string | undefined; ;) {
        const parameters = { queue, group, cursor, limit: 1, scanMax: SCAN_MAX };
        const page: JobsResponse = await getJson(['jobs'], parameters, signal);
        if (page.rows.length > 0 || page.next === undefined) return page;
        cursor = page.next;
      }
    },
    refetchOnWindowFocus: false,
  });
}

export function useSetLimits() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: SetLimitsBody) => postJson<LimitActionResponse>(['limits', 'set'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}
