import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CONNECTED_REFRESH_MS, type RefreshOptions } from '../live/refresh.js';
import { mockApi } from '../testing/mock-api.js';
import { operationQuery } from './bulk.js';

const MINUTE_MS = 60_000;
const refresh: RefreshOptions = {
  // As while the event stream is connected. It does not report the progress of operations.
  refetchInterval: CONNECTED_REFRESH_MS,
  refetchIntervalInBackground: false,
  refetchOnWindowFocus: false,
  refetchOnReconnect: false,
  meta: { live: true, eventRefetch: false },
};
let client: QueryClient;

beforeEach(() => {
  vi.useFakeTimers();
  client = new QueryClient({ defaultOptions: { queries: { retry: false } } });
});

afterEach(() => {
  client.clear();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Counts the requests for an operation during one minute. */
async function requestsPerMinute(response: { readonly status?: number; readonly body: object }): Promise<number> {
  const requests = mockApi({ 'GET bulk/operations/o1': () => response });
  const stop = new QueryObserver(client, operationQuery('o1', refresh)).subscribe(() => {});
  await vi.advanceTimersByTimeAsync(MINUTE_MS);
  stop();
  return requests.length;
}

it('polls a running operation every second', async () => {
  expect(await requestsPerMinute({ body: { operation: { id: 'o1', status: 'running' } } })).toBeGreaterThan(50);
});

it('stops polling an operation that has finished or no longer exists', async () => {
  expect(await requestsPerMinute({ body: { operation: { id: 'o1', status: 'done' } } })).toBe(1);
  client.clear();
  expect(await requestsPerMinute({ status: 404, body: { code: 'OPERATION_NOT_FOUND' } })).toBe(1);
});

it('polls less often while the server is unavailable', async () => {
  const requests = await requestsPerMinute({ status: 503, body: {} });
  expect(requests).toBeGreaterThan(5);
  expect(requests).toBeLessThan(15);
});
