import { expect, it } from 'vitest';
import { withParams } from '../routes/search-params.js';
import { DEFAULT_RANGE, PRESETS, parseTimeRange, rangeParams } from './time-range.js';

it.each([...PRESETS, { fromMs: 60_000, toMs: 130_500 }])('replaces any range in the URL with %j', (range) => {
  expect(parseTimeRange(withParams('?range=7d&from=a&to=b', rangeParams(range)))).toEqual({ range });
});

it.each([
  ['range=1y', 'but received "1y"'],
  ['from=2026-11-29T22:00Z', 'must both be times'],
  ['from=1&to=2', 'must both be times'],
  ['from=2026-11-29T22:00&to=2026-11-29T23:00', 'must both be times'],
  ['from=2026-11-29T22:00Z&to=2026-11-29T21:00Z', 'must be before'],
  ['range=1h&from=2026-11-29T22:00Z&to=2026-11-29T23:00Z', 'not both'],
])('reports %s', (search, problem) => {
  expect(parseTimeRange(search)).toEqual({ range: DEFAULT_RANGE, problem: expect.stringContaining(problem) });
});
