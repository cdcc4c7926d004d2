import type { ServerTime } from '@holdfast/contract';
import type { UseQueryResult } from '@tanstack/react-query';
import { type ReactNode, useRef } from 'react';
import { useIsMetaAwaited } from '../api/meta.js';
import { isMissing, isRefusal } from '../api/problem.js';
import { RefreshProblem, WholeProblem } from './error-view.js';

interface AnsweredProps<Answer extends ServerTime> {
  readonly query: UseQueryResult<Answer, Error>;
  /** Shown until the first response. */
  readonly loading: ReactNode;
  /** Shown instead of the error view after a 404. */
  readonly missing?: ReactNode;
  readonly children: (answer: Answer) => ReactNode;
}

/**
 * Renders the loading, error or success state of a query.
 *
 * - If a refetch fails, the old data stays visible under an error banner.
 * - An error stays visible during a retry, although React Query clears it.
 * - A 401 or 403 is not shown until `meta` has loaded. If that is denied too, the layout shows one error for all pages.
 */
export function Answered<Answer extends ServerTime>({ query, loading, missing, children }: AnsweredProps<Answer>) {
  const lastError = useRef<Error>(null);
  const awaitsMeta = useIsMetaAwaited();
  if (query.error !== null || query.data !== undefined) lastError.current = query.error;
  const error = lastError.current;
  const retry = () => void query.refetch();
  if (query.data !== undefined) {
    return (
      <>
        {error !== null && <RefreshProblem error={error} sinceMs={query.data.serverTimeMs} onRetry={retry} />}
        {children(query.data)}
      </>
    );
  }
  if (error === null || (isRefusal(error) && awaitsMeta)) return loading;
  if (missing !== undefined && isMissing(error)) return missing;
  return <WholeProblem error={error} onRetry={retry} />;
}
