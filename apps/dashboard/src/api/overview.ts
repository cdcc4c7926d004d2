import type { OverviewResponse } from '@holdfast/contract';
import { queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';

export function overviewQuery(refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['overview'],
    queryFn: ({ signal }) => getJson<OverviewResponse>(['overview'], {}, signal),
    ...refresh,
    // The `counts` event contains the overview, so it needs no refetch.
    meta: { live: true, eventRefetch: false },
  });
}
