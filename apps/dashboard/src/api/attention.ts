import type { AttentionResponse } from '@holdfast/contract';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { type RefreshOptions, SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import { getJson } from './http.js';

export function attentionQuery(refresh: RefreshOptions, queue?: string) {
  return queryOptions({
    queryKey: ['attention', queue],
    queryFn: ({ signal }) => getJson<AttentionResponse>(['attention'], { queue }, signal),
    ...refresh,
  });
}

/** The number of problems on the Overview, and the worst severity among them. */
export function useProblemCount(): { count: number; severity: 'critical' | 'warning' } | undefined {
  const problems = useQuery(attentionQuery(useRefresh(SLOW_REFRESH_MS))).data?.problems;
  return (
    problems && { count: problems.critical + problems.warning, severity: problems.critical ? 'critical' : 'warning' }
  );
}
