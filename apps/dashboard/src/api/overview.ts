import type {
  JobState,
  OverviewResponse,
  QueueNamesResponse,
  QueueSummary,
  QueueVerdictResponse,
} from '@holdfast/contract';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { FAST_REFRESH_MS, type RefreshOptions, SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import { getJson } from './http.js';

/** The store's health and the totals. `queues` has only the given queue, if it exists. */
export function overviewQuery(refresh: RefreshOptions, queue?: string) {
  return queryOptions({
    queryKey: queue === undefined ? ['overview'] : ['overview', queue],
    queryFn: ({ signal }) => getJson<OverviewResponse>(['overview'], { queues: false, queue }, signal),
    ...refresh,
    // The `counts` event contains the totals, so they need no refetch.
    ...(queue === undefined && { meta: { live: true, eventRefetch: false } }),
  });
}

const NO_JOBS = { counts: { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 }, retrying: 0 };

/** The counts of one queue or of all, or `undefined` while they load. */
export function useCounts(queue: string | undefined): Pick<QueueSummary, 'counts' | 'retrying'> | undefined {
  const { data } = useQuery(overviewQuery(useRefresh(FAST_REFRESH_MS), queue));
  return data && ((queue === undefined ? data.totals : data.queues.find(({ name }) => name === queue)) ?? NO_JOBS);
}

export function queueNamesQuery(refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['queues', 'names'],
    queryFn: ({ signal }) => getJson<QueueNamesResponse>(['queues', 'names'], {}, signal),
    ...refresh,
  });
}

export function useQueueNames(): string[] {
  return useQuery(queueNamesQuery(useRefresh(SLOW_REFRESH_MS))).data?.queues.map(({ name }) => name) ?? [];
}

/** How actions would treat a queue name. It is never cached, because anyone may create the queue. */
export function queueVerdictQuery(queue: string) {
  return queryOptions({
    queryKey: ['queueVerdict', queue],
    queryFn: ({ signal }) => getJson<QueueVerdictResponse>(['queues', 'verdict'], { queue }, signal),
    gcTime: 0,
    retry: false,
  });
}

/** The store counts retrying jobs as scheduled. The others among those are `upcoming`. */
export function countIn(
  { counts, retrying }: Pick<QueueSummary, 'counts' | 'retrying'>,
  state: JobState | 'retrying' | 'upcoming',
): number {
  if (state === 'upcoming') return Math.max(0, counts.scheduled - retrying);
  return state === 'retrying' ? retrying : counts[state];
}
