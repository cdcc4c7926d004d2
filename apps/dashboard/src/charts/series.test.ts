import { expect, it } from 'vitest';
import { gapsOf } from './series.js';

it('finds each run of missing points, and does not take zero for a gap', () => {
  expect(gapsOf({ fromMs: 100, stepMs: 10 }, [null, null, 0, 3, null, 0, null])).toEqual([
    { fromMs: 100, toMs: 120 },
    { fromMs: 140, toMs: 150 },
    { fromMs: 160, toMs: 170 },
  ]);
});
