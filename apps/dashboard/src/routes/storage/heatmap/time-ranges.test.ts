import { expect, it } from 'vitest';
import { boundsOf, timeRangeOf } from './time-ranges.js';

const NOW_MS = 10_000_000;
const POINTS = [{ atMs: NOW_MS - 90_000 }, { atMs: NOW_MS - 40_000 }];

it('fits the range to the data by default, at the finest resolution that covers the uptime', () => {
  expect(timeRangeOf(undefined, 100_000).stepMs).toBe(1_000);
  expect(timeRangeOf(undefined, 400_000).stepMs).toBe(10_000);
  expect(boundsOf(timeRangeOf(undefined, 400_000), POINTS, NOW_MS)).toEqual([NOW_MS - 90_000, NOW_MS - 40_000]);
});

it('shows all of a range that the user chose', () => {
  expect(boundsOf(timeRangeOf('1h', 100_000), POINTS, NOW_MS)).toEqual([NOW_MS - 3_600_000, NOW_MS]);
});
