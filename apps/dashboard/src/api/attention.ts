import type { AttentionResponse } from '@holdfast/contract';
import { queryOptions } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson } from './http.js';

export function attentionQuery(refresh: RefreshOptions, queue?: string) {
  return queryOptions({
    queryKey: ['attention', queue],
    queryFn: ({ signal }) => getJson<AttentionResponse>(['attention'], { queue }, signal),
    ...refresh,
  });
}
