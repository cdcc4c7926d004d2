import type { EnqueueBody, EnqueueQueuesResponse, EnqueueResponse } from '@holdfast/contract';
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import { invalidateAfterAction } from './actions.js';
import { getJson, postJson } from './http.js';

export const enqueueQueuesQuery = queryOptions({
  queryKey: ['enqueue-queues'],
  queryFn: ({ signal }) => getJson<EnqueueQueuesResponse>(['enqueue', 'queues'], {}, signal),
});

export function useEnqueue() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: EnqueueBody) => postJson<EnqueueResponse>(['enqueue'], body),
    onSettled: () => invalidateAfterAction(client),
  });
}
