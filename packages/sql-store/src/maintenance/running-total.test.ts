import { expect, it } from 'vitest';
import { excessOf, mayRecount, type RunningTotal } from './running-total.js';

/** Nine jobs of 10 bytes, followed by one of 30. */
const TOTAL: RunningTotal = {
  through: 10,
  jobs: 10,
  count: 10,
  bytes: 120,
  largest: 30,
  departures: 7,
  sparesGroups: false,
  countedAtMs: 0,
  measuredAtMs: 0,
};
const OLDEST = [1, 2, 3, 4, 5].map((number) => ({ number, size: 10 }));
const BOUNDS = { count: 100, ageMs: null, bytes: 80, minCount: 0 };

it.each([
  ['nothing has left', { count: 10, departures: 7, newer: 0 }, [1, 2, 3, 4], false],
  ['newer jobs have ended', { count: 15, departures: 7, newer: 5 }, [1, 2, 3, 4], false],
  ['a job was removed', { count: 9, departures: 8, newer: 0 }, [1], true],
  ['a cancelled job was removed', { count: 11, departures: null, newer: 2 }, [1], true],
  ['an end was committed late', { count: 11, departures: 7, newer: 0 }, [1, 2, 3, 4], true],
  ['a late end hides a removal', { count: 10, departures: 8, newer: 0 }, [1], true],
  ['the counters were reset', { count: 10, departures: 0, newer: 0 }, [], true],
])('deletes only what certainly exceeds the size if %s', (_, counts, numbers, isInDoubt) => {
  expect(excessOf(TOTAL, BOUNDS, OLDEST, counts)).toEqual({ numbers, more: false, isInDoubt });
});

it('needs no recount after a removal while the total is within the bounds', () => {
  const counts = { count: 9, departures: 8, newer: 0 };
  expect(excessOf(TOTAL, { ...BOUNDS, bytes: 120 }, [], counts).isInDoubt).toBe(false);
});

it('counts the jobs that are not yet measured among the newest', () => {
  const counts = { count: 12, departures: 7, newer: 2 };
  expect(excessOf(TOTAL, { ...BOUNDS, minCount: 9 }, OLDEST, counts).numbers).toEqual([1, 2, 3]);
});

it('recounts a larger total less often', () => {
  const full = { ...TOTAL, jobs: 100_000 };
  expect([mayRecount(TOTAL, 1000), mayRecount(full, 60_000), mayRecount(full, 100_000)]).toEqual([true, false, true]);
});
