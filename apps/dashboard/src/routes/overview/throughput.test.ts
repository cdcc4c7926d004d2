import { expect, it } from 'vitest';
import { completeIntervals, recentRates } from './throughput.js';

const throughput = { fromMs: 0, stepMs: 10_000, enqueued: [10, 20, 30], completed: [1, 2, 3], failed: [0, 0, 5] };

it('omits the unfinished interval', () => {
  expect(completeIntervals(throughput, 29_999).enqueued).toEqual([10, 20]);
  expect(completeIntervals(throughput, 30_000).enqueued).toEqual([10, 20, 30]);
  expect(completeIntervals(throughput, -5).enqueued).toEqual([]);
});

it('computes per-second rates over the last minute, or none without data', () => {
  expect(recentRates(throughput)).toEqual({ enqueued: 2, completed: 0.2, failed: 5 / 30 });
  expect(recentRates({ ...throughput, enqueued: [], completed: [], failed: [] })).toBeUndefined();
});
