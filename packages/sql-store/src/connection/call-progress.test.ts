import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { IdleTimeoutError } from './call-failure.js';
import { CallProgress } from './call-progress.js';
import { TimeoutError } from './timeouts.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});
afterEach(() => void vi.useRealTimers());

const LOST = new Error('connection closed');
const failAfter =
  (ms: number, error = LOST) =>
  async () => {
    vi.advanceTimersByTime(ms);
    throw error;
  };
const OPTIONS = { idleMs: 5000, callTimeoutMs: 30_000, ping: failAfter(0), isLost: () => true };

it.each([
  { phase: 'open', stuckMs: 6000, tookMs: 0, isRepeated: true },
  { phase: 'open', stuckMs: 0, tookMs: 6000, isRepeated: true },
  { phase: 'open', stuckMs: 0, tookMs: 0, isRepeated: false },
  { phase: 'open', stuckMs: 0, tookMs: 40_000, isRepeated: true },
  { phase: 'committing', stuckMs: 0, tookMs: 6000, isRepeated: false },
  { phase: 'sent', stuckMs: 0, tookMs: 6000, isRepeated: false },
] as const)('classifies a lost connection: %o', async ({ phase, stuckMs, tookMs, isRepeated }) => {
  const progress = new CallProgress(phase, OPTIONS);
  vi.advanceTimersByTime(stuckMs);
  await expect(progress.send(failAfter(tookMs))).rejects.toThrow(isRepeated ? IdleTimeoutError : LOST);
});

it('sends no commit on a connection that timed out, so the outcome stays known', async () => {
  const progress = new CallProgress('committing', OPTIONS);
  const commit = vi.fn();
  vi.advanceTimersByTime(6000);
  await expect(progress.send(commit)).rejects.toThrow(IdleTimeoutError);
  expect(commit).not.toHaveBeenCalled();
});

it('does not repeat a call whose statement got no response', async () => {
  const progress = new CallProgress('open', OPTIONS);
  await expect(progress.send(failAfter(30_000, new TimeoutError()))).rejects.toThrow(TimeoutError);
});

it.each([
  { phase: 'committing', blockMs: 0, pings: 0 },
  { phase: 'committing', blockMs: 6000, pings: 3 },
  { phase: 'sent', blockMs: 6000, pings: 1 },
  { phase: 'sent', blockMs: 40_000, pings: 3 },
] as const)('repeats a ping only if the server may have timed out since: %o', async ({ phase, blockMs, pings }) => {
  const block = async () => vi.advanceTimersByTime(blockMs);
  const ping = vi.fn(block);
  const progress = new CallProgress(phase, { ...OPTIONS, ping });
  await block();
  await progress.send(async () => {});
  expect(ping).toHaveBeenCalledTimes(pings);
});
