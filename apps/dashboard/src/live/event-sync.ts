import type { BulkOperationResponse, OverviewResponse, ServerSentEvent } from '@holdfast/contract';
import { type QueryClient, type QueryFilters, useQueryClient } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useFeature } from '../api/meta.js';
import { browserStream } from './browser-stream.js';
import { isPaused } from './pause.js';
import type { Nudged } from './refresh.js';
import { showStream } from './stream-state.js';

/** The minimum interval between refetches triggered by events. */
const NUDGE_MS = 2_000;
/**
 * The longer interval for lists under continuous change. Rows that turn over faster are unreadable and add server load.
 */
const STEADY_NUDGE_MS = 4_000;
/** Change counts as continuous after this many consecutive refetches were delayed by the throttle. */
const STEADY_AFTER = 2;

let begun = false;

/** Applies server-sent events to the query cache. Connects once the server reports the `events` feature. */
export function StreamedAnswers(): null {
  const client = useQueryClient();
  const told = useFeature('events');
  useEffect(() => {
    if (!told || begun) return;
    begun = true;
    showStream(browserStream(receiverOf(client)));
  }, [told, client]);
  return null;
}

/** Exported for tests. */
export function receiverOf(client: QueryClient): (event: ServerSentEvent) => void {
  const askAgain = (which: Nudged) => askInTurn(client, { predicate: ({ meta }) => meta?.nudged === which });
  const nudgeFast = atMostEvery(NUDGE_MS, NUDGE_MS, () => askAgain('fast'));
  const nudgeCalm = atMostEvery(NUDGE_MS, STEADY_NUDGE_MS, () => askAgain('calm'));
  return (event) => {
    // Pausing refresh also pauses updates from events.
    if (isPaused()) return;
    if (event.event === 'counts') {
      void put<OverviewResponse>(client, ['overview'], event.data);
      nudgeFast();
      nudgeCalm();
    } else if (event.event === 'operation') {
      void put<BulkOperationResponse>(client, ['operation', event.data.operation.id], event.data);
      askInTurn(client, { queryKey: ['operations'] });
    } else if (event.event === 'resync' || !event.data.resumed) {
      void client.invalidateQueries({ predicate: ({ meta }) => meta?.live === true });
    }
  };
}

/**
 * Refetches after any request in flight. Cancelling it instead would starve queries that are slower than the events.
 */
function askInTurn(client: QueryClient, filters: QueryFilters): void {
  for (const { queryKey, state, promise } of client.getQueryCache().findAll(filters)) {
    const ask = () => {
      if (document.hidden || isPaused()) return;
      void client.invalidateQueries({ queryKey, exact: true }, { cancelRefetch: false });
    };
    // The timer lets the query store its response first. A failed query is left to its next poll.
    if (state.fetchStatus === 'fetching')
      promise?.then(
        () => setTimeout(ask),
        () => undefined,
      );
    else ask();
  }
}

/** Cancels any request in flight first, because its older response would overwrite the event's data. */
async function put<Answer>(client: QueryClient, queryKey: readonly string[], answer: Answer): Promise<void> {
  await client.cancelQueries({ queryKey, exact: true });
  client.setQueryData<Answer>(queryKey, answer);
}

/**
 * Throttles `call` on the leading and trailing edge, so the last change is never missed. The interval grows from `ms`
 * to `sustainedMs` under continuous calls.
 */
function atMostEvery(ms: number, steadyMs: number, call: () => void): () => void {
  let calledAtMs = Number.NEGATIVE_INFINITY;
  let isDue = false;
  let waited = 0;
  const callNow = () => {
    isDue = false;
    calledAtMs = performance.now();
    call();
  };
  return () => {
    if (isDue) return;
    const waitMs = calledAtMs + (waited < STEADY_AFTER ? ms : steadyMs) - performance.now();
    if (waitMs <= 0) {
      waited = 0;
      callNow();
      return;
    }
    isDue = true;
    waited++;
    setTimeout(callNow, waitMs);
  };
}
