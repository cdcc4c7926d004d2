import { usePaused } from './pause.js';
import { useStreamConnected } from './stream-state.js';

/** Query options that poll while the page is visible and refresh is not paused. */
export interface RefreshOptions {
  readonly refetchInterval: number | false;
  readonly refetchIntervalInBackground: false;
  readonly refetchOnWindowFocus: boolean;
  readonly refetchOnReconnect: boolean;
  readonly meta: { readonly live: true; readonly eventRefetch: EventRefetchRate };
}

/** How soon a query is refetched after the server reports a change, or `false` for not at all. */
export type EventRefetchRate = 'fast' | 'slow' | false;

export const OPERATION_REFRESH_MS = 1_000;
export const FAST_REFRESH_MS = 2_000;
export const SLOW_REFRESH_MS = 5_000;
/** Searches scan jobs one by one, so they are polled rarely, but still within `STALE_AFTER_MS`. */
export const SEARCH_REFRESH_MS = 9_000;
/** While the event stream is connected, polling only confirms that the server is still responding. */
export const CONNECTED_REFRESH_MS = 8_000;
/** Data older than this is dimmed and marked as stale in the top bar. */
export const STALE_AFTER_MS = 10_000;

export function useRefresh(intervalMs: number): RefreshOptions {
  const paused = usePaused();
  const connected = useStreamConnected();
  return {
    refetchInterval: paused ? false : connected ? Math.max(intervalMs, CONNECTED_REFRESH_MS) : intervalMs,
    refetchIntervalInBackground: false,
    refetchOnWindowFocus: !paused,
    refetchOnReconnect: !paused,
    meta: {
      live: true,
      eventRefetch: intervalMs <= FAST_REFRESH_MS ? 'fast' : intervalMs <= SLOW_REFRESH_MS && 'slow',
    },
  };
}
