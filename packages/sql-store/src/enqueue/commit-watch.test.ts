import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CommitWatch } from './commit-watch.js';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

it('limits its queries however many calls are uncommitted, and still reports the last commit', async () => {
  const commits = new CommitWatch();
  let status: 'open' | 'committed' = 'open';
  const look = vi.fn(async () => status);
  const told: number[] = [];
  for (let call = 1; call <= 1000; call++) commits.watch(look, () => told.push(call));
  await vi.advanceTimersByTimeAsync(1000);
  expect(look.mock.calls.length).toBeLessThan(250);
  status = 'committed';
  await vi.advanceTimersByTimeAsync(500);
  expect(told).toContain(1000);
});

it('keeps reporting commits when many transactions overlap', async () => {
  const commits = new CommitWatch();
  const told = vi.fn();
  for (let call = 0; call < 1000; call++) {
    const commitMs = Date.now() + 200;
    commits.watch(async () => (Date.now() < commitMs ? 'open' : 'committed'), told);
    await vi.advanceTimersByTimeAsync(2);
  }
  expect(told.mock.calls.length).toBeGreaterThan(50);
});

it('stops polling after stop(), even if a check was in flight', async () => {
  const commits = new CommitWatch();
  const look = vi.fn(async () => {
    commits.stop();
    return 'open' as const;
  });
  commits.watch(look, () => {});
  await vi.advanceTimersByTimeAsync(1000);
  expect(look).toHaveBeenCalledTimes(1);
});
