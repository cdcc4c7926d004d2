import { expect, it, onTestFinished, vi } from 'vitest';
import type { RefreshOptions } from '../live/refresh.js';
import { mockApi } from '../testing/mock-api.js';
import { jobQuery, jobSearchQuery } from './jobs.js';
import { makeQueryClient } from './query-client.js';

it('continues a search after a minute of throttling', async () => {
  vi.useFakeTimers();
  const client = makeQueryClient();
  onTestFinished(() => {
    client.clear();
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
  const untilMs = Date.now() + 60_000;
  mockApi({ 'GET jobs': () => (Date.now() < untilMs ? { status: 429, body: {} } : { body: { rows: [] } }) });
  const search = client.fetchInfiniteQuery({ ...jobSearchQuery({ text: 'invoice' }, undefined, 0), gcTime: Infinity });
  await vi.advanceTimersByTimeAsync(120_000);
  expect((await search).pages).toMatchObject([{ rows: [] }]);
});

it.each([
  ['is streaming', { lease: { leasedAtMs: 0 } }, { count: 1 }, 8000, 750],
  ['has just started', { lease: { leasedAtMs: 59_000 } }, undefined, 8000, 750],
  ['is running without output', { lease: { leasedAtMs: 0 } }, undefined, 8000, 8000],
  ['has output but is not running', {}, { count: 1 }, 8000, 8000],
  ['is streaming while refresh is paused', { lease: { leasedAtMs: 0 } }, { count: 1 }, false, false],
])('chooses how often to poll a job that %s', (_, job, stream, usualMs, expectedMs) => {
  const { refetchInterval } = jobQuery('a', { refetchInterval: usualMs } as RefreshOptions);
  const query = { state: { error: null, data: { job, stream, serverTimeMs: 60_000 } } };
  expect((refetchInterval as (query: object) => unknown)(query)).toBe(expectedMs);
});
