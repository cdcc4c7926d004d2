import type { AdminRole, MetaResponse } from '@holdfast/contract';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { getJson } from './http.js';

const META_REFRESH_MS = 60_000;
const ROLES: readonly AdminRole[] = ['viewer', 'operator', 'admin'];

export const metaQuery = queryOptions({
  queryKey: ['meta'],
  queryFn: ({ signal }) => getJson<MetaResponse>(['meta'], {}, signal),
  refetchInterval: META_REFRESH_MS,
});

/** Whether the first `meta` request is in flight. Does not start a request. */
export function useIsMetaLoading(): boolean {
  // `isPending` would be true again whenever a failed request is repeated.
  const { isFetched, isFetching } = useQuery({ ...metaQuery, enabled: false });
  return !isFetched && isFetching;
}

/** The current user's role, or `undefined` until it has loaded. */
export function useRole(): AdminRole | undefined {
  return useQuery(metaQuery).data?.role;
}

/** Set if the store is read-only. `undefined` if it is writable or `meta` has not loaded. */
export function useReadOnly(): MetaResponse['readOnly'] {
  return useQuery(metaQuery).data?.readOnly;
}

/** Each role includes the lower ones. This only controls the UI: the server enforces permissions. */
export function roleAllows(role: AdminRole | undefined, needed: AdminRole): boolean {
  return role !== undefined && ROLES.indexOf(role) >= ROLES.indexOf(needed);
}

/** Whether the application allows a feature, or the store has it. False until `meta` has loaded. */
export function useFeature(feature: keyof MetaResponse['features']): boolean {
  return useQuery(metaQuery).data?.features[feature] ?? false;
}
