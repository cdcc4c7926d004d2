import type { ServerSentEvent } from '@holdfast/contract';
import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createEventHandler } from './event-sync.js';

let client: QueryClient;

beforeEach(() => {
  vi.useFakeTimers();
  client = new QueryClient();
});

afterEach(() => {
  client.clear();
  vi.useRealTimers();
});

function serverEvent(event: 'counts' | 'operation', data: unknown): ServerSentEvent {
  return { event, data } as ServerSentEvent;
}

it('refetches lists on the first change, and once more after a burst of changes', async () => {
  let fetches = 0;
  const list = {
    queryKey: ['list'],
    queryFn: async () => ++fetches,
    meta: { eventRefetch: 'slow' as const },
    staleTime: Infinity,
  };
  const stop = new QueryObserver(client, list).subscribe(() => {});
  const receive = createEventHandler(client);
  await vi.advanceTimersByTimeAsync(5000);
  expect(fetches).toBe(1);
  for (let change = 0; change < 5; change++) {
    receive(serverEvent('counts', {}));
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(fetches).toBe(2);
  await vi.advanceTimersByTimeAsync(2000);
  expect(fetches).toBe(3);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(fetches).toBe(3);
  stop();
});

it('halves the refetch rate of slow queries under continuous changes, but not of fast ones', async () => {
  const fetches = { fast: 0, slow: 0 };
  const stops = (['fast', 'slow'] as const).map((eventRefetch) => {
    const queryFn = async () => ++fetches[eventRefetch];
    const query = { queryKey: [eventRefetch], queryFn, meta: { eventRefetch }, staleTime: Infinity };
    return new QueryObserver(client, query).subscribe(() => {});
  });
  const receive = createEventHandler(client);
  const changesFor = async (seconds: number) => {
    const before = { ...fetches };
    for (let second = 0; second < seconds; second++) {
      receive(serverEvent('counts', {}));
      await vi.advanceTimersByTimeAsync(1000);
    }
    return { fast: fetches.fast - before.fast, slow: fetches.slow - before.slow };
  };
  await vi.advanceTimersByTimeAsync(5000);
  await changesFor(10);
  expect(await changesFor(40)).toEqual({ fast: 20, slow: 10 });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await changesFor(1)).toEqual({ fast: 1, slow: 1 });
  for (const stop of stops) stop();
});

it('does not let an in-flight response overwrite a newer event', async () => {
  const queryKey = ['operation', 'o-1'];
  let respond: (value: unknown) => void = () => {};
  const queryFn = () => new Promise((resolve) => (respond = resolve));
  const stop = new QueryObserver(client, { queryKey, queryFn, staleTime: Infinity }).subscribe(() => {});
  const receive = createEventHandler(client);
  const done = { operation: { id: 'o-1', status: 'done' } };
  receive(serverEvent('operation', done));
  respond({ operation: { id: 'o-1', status: 'running' } });
  await vi.advanceTimersByTimeAsync(10);
  expect(client.getQueryData(queryKey)).toEqual(done);
  stop();
});

it('does not cancel slow requests on each change, and refetches after the last change', async () => {
  let changes = 0;
  const queryFn = () => new Promise((resolve) => setTimeout(resolve, 5000, changes));
  const query = { queryKey: ['slow'], queryFn, meta: { eventRefetch: 'fast' as const }, initialData: 0 };
  const stop = new QueryObserver(client, query).subscribe(() => {});
  const receive = createEventHandler(client);
  while (changes < 18) {
    changes++;
    receive(serverEvent('counts', {}));
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect(client.getQueryData(['slow'])).toBeGreaterThan(0);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(client.getQueryData(['slow'])).toBe(18);
  expect(client.isFetching()).toBe(0);
  stop();
});
