import { describe, expect, it } from 'vitest';
import type { Rate } from '../../limits.js';
import { addStart, nextStartMs, pruneStarts, startedCost, startsEndMs } from './rate-window.js';

/** Starts each job as early as possible, but no sooner than it arrives and `claimMs` after the previous one. */
function startTimes(rate: Rate, jobs: readonly { atMs?: number; cost?: number }[], claimMs = 0): number[] {
  const starts: number[] = [];
  let nowMs = -claimMs;
  return jobs.map(({ atMs = 0, cost = 1 }) => {
    nowMs = Math.max(nowMs + claimMs, atMs);
    pruneStarts(starts, rate, nowMs);
    nowMs = nextStartMs(starts, rate, cost, nowMs);
    pruneStarts(starts, rate, nowMs);
    addStart(starts, cost, nowMs);
    expect(starts.length).toBeLessThanOrEqual(256);
    return nowMs;
  });
}

const jobs = (count: number, job = {}) => Array.from({ length: count }, () => job);

describe('a rate window', () => {
  it('stops counting a start exactly perMs after it', () => {
    const times = startTimes({ max: 3, perMs: 1000 }, [{}, ...jobs(6, { atMs: 900 })]);
    expect(times).toEqual([0, 900, 900, 1000, 1900, 1900, 2000]);
  });

  it('counts costs, and starts a job that costs more than max alone', () => {
    const costs = [6, 6, 1, 25, 1].map((cost) => ({ cost }));
    expect(startTimes({ max: 10, perMs: 1000 }, costs)).toEqual([0, 1000, 1000, 2000, 3000]);
  });

  it('spreads starts by their cost', () => {
    const rate = { max: 4, perMs: 1000, spread: true };
    expect(startTimes(rate, jobs(5))).toEqual([0, 250, 500, 750, 1000]);
    expect(startTimes(rate, [{ cost: 2 }, {}, { cost: 9 }, {}])).toEqual([0, 500, 1500, 2500]);
  });

  it('spreads more than one start per millisecond', () => {
    expect(startTimes({ max: 2000, perMs: 1000, spread: true }, jobs(5))).toEqual([0, 0, 1, 1, 2]);
  });

  it('stays exact and nearly as fast when it merges entries', () => {
    const times = startTimes({ max: 1000, perMs: 10_000 }, jobs(10_000), 9);
    const spans = times.slice(1000).map((atMs, index) => atMs - times[index]!);
    expect(Math.min(...spans)).toBeGreaterThanOrEqual(10_000);
    expect(times.at(-1)).toBeLessThan(100_000 / 0.98);
  });

  it('treats starts in the future as made now', () => {
    const rate = { max: 3, perMs: 1000 };
    const starts = [100, 1, 5000, 1, 5100, 1];
    expect(pruneStarts(starts, rate, 500)).toBe(true);
    expect(starts).toEqual([100, 1, 500, 2]);
    expect([startedCost(starts), startsEndMs(starts, rate)]).toEqual([3, 1500]);
    expect(pruneStarts(starts, rate, 1100)).toBe(false);
  });
});
