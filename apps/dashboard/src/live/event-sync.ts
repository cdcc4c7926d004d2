import type { BulkOperationResponse, OverviewResponse, ServerSentEvent } from '@holdfast/contract';
import { type QueryClient, type QueryFilters, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useRole } from '../api/meta.js';
import { browserStream } from './browser-stream.js';
import { isPaused } from './pause.js';
import type { EventRefetchRate } from './refresh.js';
import { setStream } from './stream-state.js';

/** The minimum interval between refetches triggered by events. */
const THROTTLE_MS = 2_000;
/**
 * The longer interval for lists under continuous change. Rows that turn over faster are unreadable and add server load.
 */
const SUSTAINED_THROTTLE_MS = 4_000;
/** Change counts as continuous after this many consecutive refetches were delayed by the throttle. */
const SUSTAINED_AFTER = 2;

let started = false;

/**
 * Applies server-sent events to the query cache. Connects once `meta` has loaded, because a stream that the server
 * rejects is not tried again for a minute.
 */
export function EventSync(): null {
  const client = useQueryClient();
  const hasAccess = useRole() !== undefined;
  useEffect(() => {
    if (!hasAccess || started) return;
    started = true;
    setStream(browserStream(createEventHandler(client)));
  }, [hasAccess, client]);
  return null;
}

/** Exported for tests. */
export function createEventHandler(client: QueryClient): (event: ServerSentEvent) => void {
  const refetchAll = (rate: EventRefetchRate) =>
    refetchWhenIdle(client, { predicate: ({ meta }) => meta?.eventRefetch === rate });
  const refetchFast = throttle(THROTTLE_MS, THROTTLE_MS, () => refetchAll('fast'));
  const refetchSlow = throttle(THROTTLE_MS, SUSTAINED_THROTTLE_MS, () => refetchAll('slow'));
  return (event) => {
    // Pausing refresh also pauses updates from events.
    if (isPaused()) return;
    if (event.event === 'counts') {
      void replaceData<OverviewResponse>(client, ['overview'], event.data);
      refetchFast();
      refetchSlow();
    } else if (event.event === 'operation') {
      const queryKey = ['operation', event.data.operation.id];
      void replaceData(client, queryKey, withKnownDeaths(event.data, client.getQueryData(queryKey)));
      refetchWhenIdle(client, { queryKey: ['operations'] });
    } else if (event.event === 'resync' || !event.data.resumed) {
      void client.invalidateQueries({ predicate: ({ meta }) => meta?.live === true });
    }
  };
}

/**
 * Refetches after any request in flight. Cancelling it instead would starve queries that are slower than the events.
 */
function refetchWhenIdle(client: QueryClient, filters: QueryFilters): void {
  for (const { queryKey, state, promise } of client.getQueryCache().findAll(filters)) {
    const refetch = () => {
      if (document.hidden || isPaused()) return;
      void client.invalidateQueries({ queryKey, exact: true }, { cancelRefetch: false });
    };
    // The timer lets the query store its response first. A failed query is left to its next poll.
    if (state.fetchStatus === 'fetching')
      promise?.then(
        () => setTimeout(refetch),
        () => undefined,
      );
    else refetch();
  }
}

/** Only a GET counts the jobs that died again. */
function withKnownDeaths(next: BulkOperationResponse, known?: BulkOperationResponse): BulkOperationResponse {
  const diedAgain = known?.operation.diedAgain;
  return diedAgain === undefined ? next : { ...next, operation: { ...next.operation, diedAgain } };
}

/** Cancels any request in flight first, because its older response would overwrite the event's data. */
async function replaceData<Data>(client: QueryClient, queryKey: readonly string[], data: Data): Promise<void> {
  await client.cancelQueries({ queryKey, exact: true });
  client.setQueryData<Data>(queryKey, data);
}

/**
 * Throttles `call` on the leading and trailing edge, so the last change is never missed. The interval grows from `ms`
 * to `sustainedMs` under continuous calls.
 */
function throttle(ms: number, sustainedMs: number, call: () => void): () => void {
  let calledAtMs = Number.NEGATIVE_INFINITY;
  let isScheduled = false;
  let delayedCalls = 0;
  const callNow = () => {
    isScheduled = false;
    calledAtMs = performance.now();
    call();
  };
  return () => {
    if (isScheduled) return;
    const waitMs = calledAtMs + (delayedCalls < SUSTAINED_AFTER ? ms : sustainedMs) - performance.now();
    if (waitMs <= 0) {
      delayedCalls = 0;
      callNow();
      return;
    }
    isScheduled = true;
    delayedCalls++;
    setTimeout(callNow, waitMs);
  };
}
