import type {
  FlowActionBody,
  FlowActionResponse,
  FlowId,
  FlowResponse,
  FlowsQuery,
  FlowsResponse,
} from '@holdfast/contract';
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { invalidateAfterAction } from './actions.js';
import { getJson, postJson } from './http.js';
import { PAGE_ROWS } from './jobs.js';

export function flowsQuery(filter: FlowsQuery, cursor: string | undefined, refresh: RefreshOptions) {
  const filterKey = JSON.stringify(filter);
  return queryOptions({
    queryKey: ['flows', filterKey, cursor],
    queryFn: ({ signal }) => getJson<FlowsResponse>(['flows'], { ...filter, limit: PAGE_ROWS, cursor }, signal),
    placeholderData: (previous, previousQuery) => (previousQuery?.queryKey[1] === filterKey ? previous : undefined),
    ...refresh,
  });
}

export function flowQuery(id: FlowId, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['flow', id],
    queryFn: ({ signal }) => getJson<FlowResponse>(['flows', id], {}, signal),
    ...refresh,
  });
}

export type FlowActionKind = 'retry' | 'cancel' | 'remove';

export function useFlowAction(id: FlowId, kind: FlowActionKind) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: FlowActionBody) => postJson<FlowActionResponse>(['flows', id, 'actions', kind], body),
    onSettled: () => invalidateAfterAction(client),
  });
}
