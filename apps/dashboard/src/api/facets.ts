import type { FacetsQuery, FacetsResponse } from '@holdfast/contract';
import { queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';

export function facetsQuery(query: FacetsQuery, refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['facets', query],
    queryFn: ({ signal }) => getJson<FacetsResponse>(['facets'], { ...query }, signal),
    ...refresh,
  });
}
