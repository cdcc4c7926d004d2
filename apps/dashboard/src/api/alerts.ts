import type { AlertsResponse, SilenceAlertBody, SilenceAlertResponse, TestAlertResponse } from '@holdfast/contract';
import { queryOptions, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type RefreshOptions, SLOW_REFRESH_MS, useRefresh } from '../live/refresh.js';
import { getJson, postJson } from './http.js';
import { useFeature } from './meta.js';

export function alertsQuery(refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['alerts'],
    queryFn: ({ signal }) => getJson<AlertsResponse>(['alerts'], { limit: 200 }, signal),
    ...refresh,
  });
}

/** Critical ones first. */
export function useFiringAlerts(): AlertsResponse['alerts'] {
  const query = useQuery({
    queryKey: ['alerts', 'firing'],
    queryFn: ({ signal }) => getJson<AlertsResponse>(['alerts'], { firing: true }, signal),
    enabled: useFeature('alerts'),
    ...useRefresh(SLOW_REFRESH_MS),
  });
  return query.data?.alerts ?? [];
}

export function useSilenceAlert() {
  const client = useQueryClient();
  return useMutation({
    mutationFn: (body: SilenceAlertBody) => postJson<SilenceAlertResponse>(['alerts', 'silence'], body),
    onSettled: () => client.invalidateQueries({ queryKey: ['alerts'] }),
  });
}

export function useTestAlert() {
  return useMutation({ mutationFn: () => postJson<TestAlertResponse>(['alerts', 'test'], {}) });
}
