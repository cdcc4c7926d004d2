import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { CompactionForecast } from './compaction-forecast.js';

/** A log of ten equal segments, which are numbered up to the active one. */
function setUp(segmentBytes: number, liveBytes: number, isShort: boolean) {
  const needed = (index: number) =>
    index < 10 ? { segmentNumber: log.activeSegment - 10 + index, bytes: segmentBytes } : undefined;
  const bytes = 10 * segmentBytes;
  const sealed = { needed, neededInAll: { bytes, count: 10 } };
  const space = { segmentBytes, isShort };
  const log = { sealed, bytes, appendedBytes: 0, appendedRecords: 0, activeSegment: 11, space };
  const kept = { total: 10 * liveBytes, of: (segment: number) => (segment === log.activeSegment ? 0 : liveBytes) };
  const parts = { log, table: { kept }, postponed: { isStalled: false }, clock: new VirtualClock() };
  return { log, forecast: new CompactionForecast(parts as never, () => 0) };
}

it('compacts early when space is short, but not for headers that the copies would have too', () => {
  expect(setUp(100_000, 60_000, true).forecast.isWorthIt()).toBe(true);
  expect(setUp(1000, 600, true).forecast.isWorthIt()).toBe(false);
});

it.each([
  [700, false],
  [70_000, true],
])('compacts its own copies only for more than their headers (segments of %i bytes)', (segmentBytes, continues) => {
  const { log, forecast } = setUp(segmentBytes, 250, false);
  expect(forecast.isWorthIt()).toBe(true);
  forecast.beginStep();
  log.appendedRecords += 10;
  log.activeSegment += 11;
  expect(forecast.isWorthIt()).toBe(continues);
  forecast.endStep();
  expect(forecast.isWorthIt()).toBe(continues);
  log.appendedRecords++;
  expect(forecast.isWorthIt()).toBe(true);
});
