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
  /** Shown instead of the error view after a 404. */
  readonly notFound?: ReactNode;
  readonly children: (response: Data) => ReactNode;
}

/**
 * Renders the loading, error or success state of a query.
 *
 * - If a refetch fails, the old data stays visible under an error banner. Nested boundaries do not repeat it.
 * - An error stays visible during a retry, although React Query clears it.
 * - A 401 or 403 is not shown until `meta` has loaded. If that is denied too, the layout shows one error for all pages.
 */
export function QueryBoundary<Data extends ServerTime>({
  query,
  loading,
  notFound,
  children,
}: QueryBoundaryProps<Data>) {
  const lastError = useRef<Error>(null);
  const hasOuterBanner = useContext(HasBanner);
  const isMetaLoading = useIsMetaLoading();
  if (query.error !== null || query.data !== undefined) lastError.current = query.error;
  const error = lastError.current;
  const retry = () => void query.refetch();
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
  if (notFound !== undefined && isNotFound(error)) return notFound;
  return <ErrorView error={error} onRetry={retry} />;
}
