import type {
  QueueStepsResponse,
  RetryFromBody,
  RetryFromResponse,
  SendMessageBody,
  SendMessageResponse,
  StepsResponse,
} from '@holdfast/contract';
import { keepPreviousData, queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import { type RefreshOptions, SLOW_REFRESH_MS } from '../live/refresh.js';
import { invalidateAfterAction } from './actions.js';
import { getJson, postJson } from './http.js';
import { ApiProblem } from './problem.js';

export function stepsQuery(id: string, offset: number, limit: number, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['job', id, 'steps', offset, limit],
    queryFn: ({ signal }) => getJson<StepsResponse>(['jobs', id, 'steps'], { offset, limit }, signal),
    placeholderData: keepPreviousData,
    ...refresh,
  });
}

export function queueStepsQuery(queue: string, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['queue-steps', queue],
    queryFn: ({ signal }) => getJson<QueueStepsResponse>(['queues', 'steps'], { queue }, signal),
    ...refresh,
  });
}

/** Read once for each dialog and after each conflict, because the job is no longer dead after the retry. */
export function retryPreviewQuery(id: string, body: RetryFromBody) {
  return queryOptions({
    queryKey: ['retry-preview', id, body],
    queryFn: ({ signal }) =>
      postJson<RetryFromResponse>(['jobs', id, 'retry-from'], { ...body, preview: true }, signal),
    refetchInterval: ({ state: { error } }) => error instanceof ApiProblem && error.retryable && SLOW_REFRESH_MS,
    staleTime: 'static',
    gcTime: 0,
  });
}

export function useRetryFrom(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: RetryFromBody) => postJson<RetryFromResponse>(['jobs', id, 'retry-from'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}

export function useSendMessage(id: string) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: SendMessageBody) => postJson<SendMessageResponse>(['jobs', id, 'messages'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}
