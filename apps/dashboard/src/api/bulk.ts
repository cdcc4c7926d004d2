import type {
  BulkOperationBody,
  BulkOperationResponse,
  BulkOperationsResponse,
  BulkPlanResponse,
  BulkTarget,
} from '@holdfast/contract';
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import { CALM_REFRESH_MS, type RefreshOptions } from '../live/refresh.js';
import { askAgain } from './actions.js';
import { getJson, postJson } from './http.js';
import { isMissing } from './problem.js';

/** Counts the jobs that a bulk action would affect. Fetched once per dialog, so the user confirms the plan they saw. */
export function planQuery(target: BulkTarget, asked: number) {
  return queryOptions({
    queryKey: ['plan', target, asked],
    queryFn: () => postJson<BulkPlanResponse>(['bulk', 'plans'], target),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  });
}

export function useStartOperation() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: BulkOperationBody) => postJson<BulkOperationResponse>(['bulk', 'operations'], body),
    // Seeds the cache so that Undo is available at once. The event stream may already have delivered newer data.
    onSuccess: (answer) =>
      client.setQueryData<BulkOperationResponse>(['operation', answer.operation.id], (known) => known ?? answer),
    onSettled: () => askAgain(client),
  });
}

export type OperationStep = 'pause' | 'resume' | 'abort';

export function useOperationStep() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, step }: { readonly id: string; readonly step: OperationStep }) =>
      postJson<BulkOperationResponse>(['bulk', 'operations', id, step], {}),
    onSuccess: (answer) => client.setQueryData(['operation', answer.operation.id], answer),
    onSettled: () => askAgain(client),
  });
}

export function operationsQuery(refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['operations'],
    queryFn: ({ signal }) => getJson<BulkOperationsResponse>(['bulk', 'operations'], {}, signal),
    ...refresh,
  });
}

/** Polls an operation until it finishes or no longer exists. Polls less often after an error. */
export function operationQuery(id: string, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['operation', id],
    queryFn: ({ signal }) => getJson<BulkOperationResponse>(['bulk', 'operations', id], {}, signal),
    ...refresh,
    // Polling stops when the operation finishes, which must not mark the page as stale.
    meta: { live: false, nudged: false },
    refetchInterval: ({ state: { data, error } }) => {
      const { refetchInterval } = refresh;
      if (refetchInterval === false || (data !== undefined && isOver(data.operation)) || isMissing(error)) return false;
      return error === null ? refetchInterval : Math.max(refetchInterval, CALM_REFRESH_MS);
    },
  });
}

export function isOver({ status }: BulkOperationResponse['operation']): boolean {
  return status === 'done' || status === 'aborted' || status === 'failed';
}
