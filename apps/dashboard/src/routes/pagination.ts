import { useLocation, useSearch } from 'wouter';
import { useHistoryState } from 'wouter/use-browser-location';
import { paramOf, withParams } from './search-params.js';

/**
 * Cursor pagination. The API only returns a `next` cursor, so earlier cursors are kept in the history entry, where they
 * survive a reload.
 */
export interface Pagination {
  readonly cursor: string | undefined;
  /** Starts at 1. `undefined` if the URL of a later page was opened directly. */
  readonly number: number | undefined;
  /** Whether the previous page's rows are still shown while this page loads. The next cursor is not known yet. */
  readonly isLoading: boolean;
  next(cursor: string): void;
  previous(): void;
  first(): void;
}

interface CursorHistory {
  /** The cursors of all earlier pages. The first page's cursor is `null`. */
  readonly cursors: readonly (string | null)[];
}

export function usePagination(): Pagination {
  const [path, navigate] = useLocation();
  const search = useSearch();
  const history = historyOf(useHistoryState<unknown>());
  const cursor = paramOf(search, 'cursor');
  const go = (to: string | undefined, cursors: CursorHistory['cursors']) =>
    navigate(`${path}${withParams(search, { cursor: to })}`, { state: { cursors } satisfies CursorHistory });
  return {
    cursor,
    number: cursor === undefined ? 1 : history === undefined ? undefined : history.cursors.length + 1,
    isLoading: false,
    next: (to) => go(to, [...(history?.cursors ?? []), cursor ?? null]),
    previous: () => go(history?.cursors.at(-1) ?? undefined, history?.cursors.slice(0, -1) ?? []),
    first: () => go(undefined, []),
  };
}

/** Disables `next` while placeholder rows are shown: their cursor would repeat or skip a page. */
export function withLoadingState(pages: Pagination, isLoading: boolean): Pagination {
  return isLoading ? { ...pages, isLoading, next: () => undefined } : pages;
}

function historyOf(state: unknown): CursorHistory | undefined {
  if (typeof state !== 'object' || state === null || !('cursors' in state) || !Array.isArray(state.cursors))
    return undefined;
  const known = state.cursors.filter((cursor) => cursor === null || typeof cursor === 'string');
  return known.length === state.cursors.length && known.length > 0 ? { cursors: known } : undefined;
}
