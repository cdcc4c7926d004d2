import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { CommitWatch } from './commit-watch.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

it('limits its queries however many calls are uncommitted, and still reports the last commit', async () => {
  const commits = new CommitWatch();
  let status: 'open' | 'committed' = 'open';
  const check = vi.fn(async () => status);
  const committed: number[] = [];
  for (let call = 1; call <= 1000; call++) commits.watch(check, () => committed.push(call));
  await vi.advanceTimersByTimeAsync(1000);
  expect(check.mock.calls.length).toBeLessThan(250);
  status = 'committed';
  await vi.advanceTimersByTimeAsync(500);
  expect(committed).toContain(1000);
});

it('keeps reporting commits when many transactions overlap', async () => {
  const commits = new CommitWatch();
  const committed = vi.fn();
  for (let call = 0; call < 1000; call++) {
    const commitMs = Date.now() + 200;
    commits.watch(async () => (Date.now() < commitMs ? 'open' : 'committed'), committed);
    await vi.advanceTimersByTimeAsync(2);
  }
  expect(committed.mock.calls.length).toBeGreaterThan(50);
});

it('stops polling after stop(), even if a check was in flight', async () => {
  const commits = new CommitWatch();
  const check = vi.fn(async () => {
    commits.stop();
    return 'open' as const;
  });
  commits.watch(check, () => {});
  await vi.advanceTimersByTimeAsync(1000);
  expect(check).toHaveBeenCalledTimes(1);
});
