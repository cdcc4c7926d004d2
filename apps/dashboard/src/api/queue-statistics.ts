import type { QueueStatisticsResponse, QueueWaitingResponse } from '@holdfast/contract';
import { queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';

export function queueStatisticsQuery(queue: string, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['queueStatistics', queue],
    queryFn: ({ signal }) => getJson<QueueStatisticsResponse>(['queues', 'statistics'], { queue }, signal),
    ...refresh,
  });
}

export function queueWaitingQuery(queue: string, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['queueWaiting', queue],
    queryFn: ({ signal }) => getJson<QueueWaitingResponse>(['queues', 'waiting'], { queue }, signal),
    ...refresh,
  });
}
