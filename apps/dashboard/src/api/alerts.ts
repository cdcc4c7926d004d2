import type { AlertsResponse, SilenceAlertBody, SilenceAlertResponse, TestAlertResponse } from '@holdfast/contract';
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import type { RefreshOptions } from '../live/refresh.js';
import { getJson, postJson } from './http.js';

export function alertsQuery(refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['alerts'],
    queryFn: ({ signal }) => getJson<AlertsResponse>(['alerts'], { limit: 200 }, signal),
    ...refresh,
  });
}

export function silencesQuery(refresh: RefreshOptions) {
  return queryOptions({
    queryKey: ['alerts', 'silences'],
    queryFn: ({ signal }) => getJson<AlertsResponse>(['alerts'], { firing: true, limit: 1 }, signal),
    select: ({ silences }) => silences,
    ...refresh,
  });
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
