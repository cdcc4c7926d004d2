import { expect, it } from 'vitest';
import { TokenBuckets } from './token-buckets.js';

it('allows a burst, then refills at the rate', () => {
  const buckets = new TokenBuckets({ burst: 2, perSecond: 0.5 }, 10);
  buckets.take('a', 0);
  expect(buckets.waitMs('a', 0)).toBe(0);
  buckets.take('a', 0);
  expect([0, 500, 2000].map((nowMs) => buckets.waitMs('a', nowMs))).toEqual([2000, 1500, 0]);
});

it('forgets the least recently used key when it is full', () => {
  const buckets = new TokenBuckets({ burst: 1, perSecond: 1 }, 2);
  for (const key of ['a', 'b', 'a', 'c']) buckets.take(key, 0);
  expect(['a', 'b', 'c'].filter((key) => buckets.waitMs(key, 0) > 0)).toEqual(['a', 'c']);
});
