import { describe, expect, it } from 'vitest';
import { SyncLatency } from './sync-latency.js';

function after(...tookMs: readonly number[]): boolean {
  const pace = new SyncLatency();
  for (const ms of tookMs) pace.took(ms);
  return pace.isFast;
}

const fast = (syncs: number) => new Array<number>(syncs).fill(0.2);

describe('a disk', () => {
  it('counts as fast only after about a dozen fast syncs', () => {
    expect([0, 1, 5, 12, 13].map((syncs) => after(...fast(syncs)))).toEqual([false, false, false, false, true]);
  });

  it('stays fast if one sync in ten is slow', () => {
    const latency = new SyncLatency();
    for (const ms of fast(20)) latency.took(ms);
    for (let sync = 0; sync < 100; sync++) {
      latency.took(sync % 10 === 0 ? 8 : 0.2);
      expect(latency.isFast).toBe(true);
    }
  });

  it('counts as slow after two slow syncs in a row, until one is fast', () => {
    expect(after(...fast(20), 5, 5)).toBe(false);
    expect(after(...fast(20), 5, 5, 0.2)).toBe(true);
  });

  it('counts as slow while a quarter of its syncs are slow', () => {
    expect(after(...fast(20), ...Array.from({ length: 4 }, () => [5, ...fast(3)]).flat())).toBe(false);
  });

  it('counts as slow for about a dozen syncs after a stall', () => {
    expect([0, 12, 13].map((syncs) => after(...fast(20), 50, ...fast(syncs)))).toEqual([false, false, true]);
  });

  it('never counts as fast if every sync takes over a millisecond', () => {
    expect(after(...new Array<number>(1000).fill(1.2))).toBe(false);
  });
});
