import { QueryClient } from '@tanstack/react-query';
import type { EventRefetchRate } from '../live/refresh.js';
import { ApiProblem } from './problem.js';

declare module '@tanstack/react-query' {
  interface Register {
    defaultError: Error;
    queryMeta: { readonly live?: boolean; readonly eventRefetch?: EventRefetchRate };
  }
}

export function shouldRetry(failures: number, error: Error): boolean {
  return failures < 2 && error instanceof ApiProblem && error.retryable;
}

/** Queries are retried after transient errors. Mutations never are: the operator sees the error and decides. */
export function makeQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      queries: {
        retry: shouldRetry,
        retryDelay: (failures) => 400 * 2 ** failures,
        staleTime: 1_000,
        gcTime: 5 * 60_000,
        networkMode: 'always',
      },
      mutations: { retry: false, networkMode: 'always' },
    },
  });
}
