import { notifyManager, type QueryCache, useQueryClient } from '@tanstack/react-query';
import { useCallback, useSyncExternalStore } from 'react';
import { isNotFound } from '../api/problem.js';
import { serverClock } from '../api/server-clock.js';
import { usePaused } from './pause.js';
import { STALE_AFTER_MS } from './refresh.js';
import { useServerNow } from './server-now.js';

/** `waiting` means that no response has arrived yet. `sinceMs` is server time in epoch milliseconds. */
export type Freshness =
  { readonly kind: 'waiting' } | { readonly kind: 'live' | 'paused' | 'stale'; readonly sinceMs: number };

/** The freshness of the oldest data on the page. */
export function useFreshness(): Freshness {
  const oldestLocalMs = useOldestUpdate();
  const paused = usePaused();
  const nowMs = useServerNow();
  if (oldestLocalMs === undefined) return { kind: 'waiting' };
  const sinceMs = serverClock.fromLocal(oldestLocalMs);
  if (paused) return { kind: 'paused', sinceMs };
  return { kind: nowMs - sinceMs > STALE_AFTER_MS ? 'stale' : 'live', sinceMs };
}

function useOldestUpdate(): number | undefined {
  const cache = useQueryClient().getQueryCache();
  // Notifications are deferred because the cache can emit them while another component is rendering.
  const subscribe = useCallback((listener: () => void) => cache.subscribe(notifyManager.batchCalls(listener)), [cache]);
  return useSyncExternalStore(subscribe, () => oldestUpdate(cache));
}

function oldestUpdate(cache: QueryCache): number | undefined {
  const times = cache
    .getAll()
    .filter((query) => query.meta?.live === true && query.isActive() && query.state.dataUpdatedAt > 0)
    // An open job, flow or schedule that has been deleted never refreshes, which does not make the page stale.
    .filter(
      (query) => !isNotFound(query.state.error) || !['job', 'flow', 'schedule'].includes(String(query.queryKey[0])),
    )
    .map((query) => query.state.dataUpdatedAt);
  return times.length === 0 ? undefined : Math.min(...times);
}
