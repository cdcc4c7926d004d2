import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { readTogether } from '../connection/read-together.js';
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

/** Watches a transaction that commits after `commitMs`, and returns the times of its checks. */
async function checksOf(commits: CommitWatch, commitMs: number): Promise<number[]> {
  const startMs = Date.now();
  const checksMs: number[] = [];
  const committed = vi.fn();
  commits.watch(async () => {
    checksMs.push(Date.now() - startMs);
    return Date.now() - startMs < commitMs ? 'open' : 'committed';
  }, committed);
  await vi.advanceTimersByTimeAsync(commitMs + 1000);
  expect(committed).toHaveBeenCalledOnce();
  return checksMs;
}

it('checks early only while the application commits promptly', async () => {
  const commits = new CommitWatch();
  const regular = [10, 30, 70, 150, 310, 630, 1130, 1630];
  expect(await checksOf(commits, 1500)).toEqual(regular);
  expect(await checksOf(commits, 1)).toEqual([10]);
  expect(await checksOf(commits, 1)).toEqual([1]);
  expect(await checksOf(commits, 3)).toEqual([1, 4]);
  expect(await checksOf(commits, 1500)).toEqual([1, 4, ...regular]);
  expect(await checksOf(commits, 1500)).toEqual(regular);
});

it('keeps checking early beside a transaction that stays open', async () => {
  const commits = new CommitWatch();
  const isOpen = async () => 'open' as const;
  commits.watch(isOpen, () => {});
  await vi.advanceTimersByTimeAsync(100);
  await checksOf(commits, 1);
  expect(await checksOf(commits, 1)).toEqual([1]);
});

it('shares each query among all transactions, and pauses between queries', async () => {
  const commits = new CommitWatch();
  const query = vi.fn(async (ids: number[]) => ids);
  const read = readTogether(query);
  const committed = vi.fn();
  for (let id = 0; id < 300; id++) {
    commits.watch(async () => ((await read(id)).includes(id) ? 'committed' : 'open'), committed);
    await vi.advanceTimersByTimeAsync(1);
  }
  await vi.advanceTimersByTimeAsync(10);
  expect(committed).toHaveBeenCalledTimes(300);
  expect(query.mock.calls.length).toBeLessThanOrEqual(100);
});

it('checks a call that was made during a query', async () => {
  const commits = new CommitWatch();
  const committed = vi.fn();
  const check = async () => 'committed' as const;
  commits.watch(check, () => commits.watch(check, committed));
  await vi.advanceTimersByTimeAsync(20);
  expect(committed).toHaveBeenCalledOnce();
});
