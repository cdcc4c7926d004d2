import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CommitWatch } from './commit-watch.js';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

it('asks little of the database however many calls are not committed, and tells of the last one', async () => {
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

it('tells of commits all along where many calls begin before the first is committed', async () => {
  const commits = new CommitWatch();
  const told = vi.fn();
  for (let call = 0; call < 1000; call++) {
    const commitMs = Date.now() + 200;
    commits.watch(async () => (Date.now() < commitMs ? 'open' : 'committed'), told);
    await vi.advanceTimersByTimeAsync(2);
  }
  expect(told.mock.calls.length).toBeGreaterThan(50);
});

it('asks no more once it is stopped, also where a look was under way', async () => {
  const commits = new CommitWatch();
  const look = vi.fn(async () => {
    commits.stop();
    return 'open' as const;
  });
  commits.watch(look, () => {});
  await vi.advanceTimersByTimeAsync(1000);
  expect(look).toHaveBeenCalledTimes(1);
});
