import type { ProcessesResponse } from '@holdfast/contract';
import { queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';

export function processesQuery(refresh: RefreshOptions, queue?: string) {
  return queryOptions({
    queryKey: ['workers', queue],
    queryFn: ({ signal }) => getJson<ProcessesResponse>(['workers', 'processes'], { queue }, signal),
    ...refresh,
  });
}
