import { expect, it, onTestFinished, vi } from 'vitest';
import { mockApi } from '../testing/mock-api.js';
import { jobSearchQuery } from './jobs.js';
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
