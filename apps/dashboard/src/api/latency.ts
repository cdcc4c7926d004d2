import type { LatencyQuery, LatencyResponse } from '@holdfast/contract';
import { keepPreviousData, queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';

/** `fromMs` moves with the clock, so it is computed per request and left out of the query key. */
export function latencyQuery(
  measure: LatencyQuery['measure'],
  stepMs: LatencyQuery['stepMs'],
  fromMs: () => number,
  refresh: RefreshOptions,
) {
  return queryOptions({
    queryKey: ['latency', measure, stepMs],
    queryFn: ({ signal }) => getJson<LatencyResponse>(['latency'], { measure, stepMs, fromMs: fromMs() }, signal),
    placeholderData: keepPreviousData,
    ...refresh,
  });
}
