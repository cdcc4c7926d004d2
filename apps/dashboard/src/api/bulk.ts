import type {
  BulkOperationBody,
  BulkOperationResponse,
  BulkOperationsResponse,
  BulkPlanBody,
  BulkPlanResponse,
} from '@holdfast/contract';
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import { FAST_REFRESH_MS, OPERATION_REFRESH_MS, type RefreshOptions, SLOW_REFRESH_MS } from '../live/refresh.js';
import { invalidateAfterAction } from './actions.js';
import { getJson, postJson } from './http.js';
import { ApiProblem, isNotFound } from './problem.js';

/** Counts the jobs that a bulk action would affect. Fetched once per dialog, so the user confirms the plan they saw. */
export function planQuery(target: BulkPlanBody, dialogId: number) {
  return queryOptions({
    queryKey: ['plan', target, dialogId],
    queryFn: ({ signal }) => postJson<BulkPlanResponse>(['bulk', 'plans'], target, signal),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    retry: false,
    refetchOnWindowFocus: false,
    refetchOnReconnect: false,
  });
}

export function useStartOperation(onPlanExpired: () => void) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: BulkOperationBody) => postJson<BulkOperationResponse>(['bulk', 'operations'], body),
    // Seeds the cache so that Undo is available at once. The event stream may already have delivered newer data.
    onSuccess: (response) =>
      client.setQueryData<BulkOperationResponse>(['operation', response.operation.id], (cached) => cached ?? response),
    onError: (error) => error instanceof ApiProblem && error.code === 'PLAN_EXPIRED' && onPlanExpired(),
    onSettled: () => invalidateAfterAction(client),
  });
}

export type OperationStep = 'pause' | 'resume' | 'abort';

export function useOperationStep() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ id, step }: { readonly id: string; readonly step: OperationStep }) =>
      postJson<BulkOperationResponse>(['bulk', 'operations', id, step], {}),
    onSuccess: (response) => client.setQueryData(['operation', response.operation.id], response),
    onSettled: () => invalidateAfterAction(client),
  });
}

export function operationsQuery(refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['operations'],
    queryFn: ({ signal }) => getJson<BulkOperationsResponse>(['bulk', 'operations'], {}, signal),
    ...refresh,
  });
}

/** Polls an operation until it finishes, or for longer if its jobs can die again. Polls less often after an error. */
export function operationQuery(id: string, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['operation', id],
    queryFn: ({ signal }) => getJson<BulkOperationResponse>(['bulk', 'operations', id], {}, signal),
    ...refresh,
    // Polling stops when the operation finishes, which must not mark the page as stale.
    meta: { live: false, eventRefetch: false },
    refetchInterval: ({ state: { data, error } }) => {
      const { refetchInterval } = refresh;
      const isOver = data !== undefined && isFinished(data.operation);
      if (refetchInterval === false || isNotFound(error) || (isOver && !canDieAgain(data.operation))) return false;
      if (error !== null) return Math.max(refetchInterval, SLOW_REFRESH_MS);
      // Events do not refetch this query, so it must not slow down while the event stream is connected.
      return isOver ? FAST_REFRESH_MS : OPERATION_REFRESH_MS;
    },
  });
}

function canDieAgain({ act, jobsRecorded }: BulkOperationResponse['operation']): boolean {
  return act.kind === 'redrive' && jobsRecorded === true;
}

export function isFinished({ status }: BulkOperationResponse['operation']): boolean {
  return status === 'done' || status === 'aborted' || status === 'failed';
}
