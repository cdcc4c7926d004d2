import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { CompactionForecast } from './compaction-forecast.js';

/** Forecasts for ten equal segments on a disk that is short of space. */
function isWorthIt(segmentBytes: number, liveBytes: number) {
  const needed = (index: number) => (index < 10 ? { segmentNumber: index + 1, bytes: segmentBytes } : undefined);
  const bytes = 10 * segmentBytes;
  const sealed = { needed, neededInAll: { bytes, count: 10 } };
  const log = { sealed, bytes, appendedBytes: 0, activeSegment: 11, space: { segmentBytes, isShort: true } };
  const kept = { total: 10 * liveBytes, of: (segment: number) => (segment === 11 ? 0 : liveBytes) };
  return new CompactionForecast(
    { log, table: { kept }, postponed: { isStalled: false }, clock: new VirtualClock() } as never,
    () => 0,
  ).isWorthIt();
}

it('compacts early when space is short, but not for headers that the copies would have too', () => {
  expect(isWorthIt(100_000, 60_000)).toBe(true);
  expect(isWorthIt(1000, 600)).toBe(false);
});
