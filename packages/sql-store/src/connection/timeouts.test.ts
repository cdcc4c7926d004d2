import { followFakeTimers, realTime } from '@holdfast/contract/internal';
import { beforeEach, expect, it, vi } from 'vitest';
import { retryIfBlocked, TimeoutError, withTimeout } from './timeouts.js';

/** Time that has passed without any timer running. */
let blockedMs = 0;

beforeEach(() => {
  vi.useFakeTimers();
  const restore = followFakeTimers();
  realTime.monotonicMs = () => performance.now() + blockedMs;
  return () => {
    restore();
    vi.useRealTimers();
  };
});

it.each([
  [0, expect.any(TimeoutError)],
  [6000, 'rows'],
])('accepts a response just after the timeout only if the event loop was blocked (%i ms)', async (ms, expected) => {
  const response = new Promise((resolve) => setTimeout(resolve, 5001, 'rows'));
  const result = withTimeout(5000, response).catch((error: unknown) => error);
  blockedMs += ms;
  await vi.runAllTimersAsync();
  expect(await result).toEqual(expected);
});

it.each([
  { silentMs: 0, busyMs: 0, attempts: 1 },
  { silentMs: 4000, busyMs: 1000, attempts: 1 },
  { silentMs: 100, busyMs: 6000, attempts: 4 },
])('gives up connecting: %o', async ({ silentMs, busyMs, attempts }) => {
  const connect = vi.fn(async () => {
    blockedMs += busyMs;
    await vi.advanceTimersByTimeAsync(silentMs);
    throw new Error('unreachable');
  });
  await expect(retryIfBlocked(connect)).rejects.toThrow('unreachable');
  expect(connect).toHaveBeenCalledTimes(attempts);
  expect(vi.getTimerCount()).toBe(0);
});
