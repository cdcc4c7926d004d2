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
    expect([0, 1, 5, 10, 12].map((syncs) => after(...fast(syncs)))).toEqual([false, false, false, false, true]);
  });

  it('counts as slow after one slow sync, and for longer the slower that was', () => {
    expect(after(...fast(20), 1.5)).toBe(false);
    expect(after(...fast(20), 1.5, ...fast(5))).toBe(true);
    expect(after(...fast(20), 50, ...fast(15))).toBe(false);
    expect(after(...fast(20), 50, ...fast(20))).toBe(true);
  });

  it('never counts as fast if every sync takes over a millisecond', () => {
    expect(after(...new Array<number>(1000).fill(1.2))).toBe(false);
  });
});
