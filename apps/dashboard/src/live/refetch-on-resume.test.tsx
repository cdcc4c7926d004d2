import { QueryClient, QueryClientProvider, useQuery } from '@tanstack/react-query';
import { act, cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { togglePause } from './pause.js';
import { RefetchOnResume } from './refetch-on-resume.js';
import { SLOW_REFRESH_MS, useRefresh } from './refresh.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

let fetches = 0;

function Value() {
  const query = useQuery({ queryKey: ['value'], queryFn: async () => ++fetches, ...useRefresh(SLOW_REFRESH_MS) });
  return <p>fetch {query.data}</p>;
}

it('refetches as soon as refresh is resumed', async () => {
  const client = new QueryClient();
  render(
    <QueryClientProvider client={client}>
      <RefetchOnResume />
      <Value />
    </QueryClientProvider>,
  );
  const advance = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));
  await advance(10);
  act(togglePause);
  await advance(20 * SLOW_REFRESH_MS);
  expect(screen.getByText('fetch 1')).toBeDefined();
  act(togglePause);
  await advance(10);
  expect(screen.getByText('fetch 2')).toBeDefined();
  client.clear();
});
