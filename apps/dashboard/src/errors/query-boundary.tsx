import type { ServerTime } from '@holdfast/contract';
import type { UseQueryResult } from '@tanstack/react-query';
import { createContext, type ReactNode, useContext, useRef } from 'react';
import { useIsMetaLoading } from '../api/meta.js';
import { isAccessDenied, isNotFound } from '../api/problem.js';
import { ErrorView, RefreshErrorBanner } from './error-view.js';

const HasBanner = createContext(false);

interface QueryBoundaryProps<Data extends ServerTime> {
  readonly query: UseQueryResult<Data, Error>;
  /** Shown until the first response. */
  readonly loading: ReactNode;
  /** Replaces the content after a 404. `wasShown` means that it has been deleted since an earlier response. */
  readonly notFound?: (wasShown: boolean) => ReactNode;
  readonly children: (response: Data) => ReactNode;
}

/**
 * Renders the loading, error or success state of a query.
 *
 * - If a refetch fails, the old data stays visible under an error banner. Nested boundaries do not repeat it.
 * - A 401 or 403 is not shown until `meta` has loaded. If that is denied too, the layout shows one error for all pages.
 */
export function QueryBoundary<Data extends ServerTime>({
  query,
  loading,
  notFound,
  children,
}: QueryBoundaryProps<Data>) {
  const error = useLastError(query);
  const hasOuterBanner = useContext(HasBanner);
  const isMetaLoading = useIsMetaLoading();
  const retry = () => void query.refetch();
  if (notFound !== undefined && isNotFound(error)) return notFound(query.data !== undefined);
  if (query.data !== undefined) {
    return (
      <HasBanner value={hasOuterBanner || error !== null}>
        {error !== null && !hasOuterBanner && (
          <RefreshErrorBanner error={error} sinceMs={query.data.serverTimeMs} onRetry={retry} />
        )}
        {children(query.data)}
      </HasBanner>
    );
  }
  if (error === null || (isAccessDenied(error) && isMetaLoading)) return loading;
  return <ErrorView error={error} onRetry={retry} />;
}

/** Keeps a query's error during a retry, although React Query clears it. */
export function useLastError(query: UseQueryResult<unknown, Error>): Error | null {
  const lastError = useRef<Error>(null);
  if (query.error !== null || query.data !== undefined) lastError.current = query.error;
  return lastError.current;
}
