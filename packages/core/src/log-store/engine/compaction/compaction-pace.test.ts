import { VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { CompactionPace } from './compaction-pace.js';

const URGENCY = 20;
const ENQUEUE_BYTES = 300;
const CLEARED_BYTES = 2000;

/** Runs one step per millisecond and returns the last step's slot budget, which is proportional to its time budget. */
function lastBudget(writtenBeforeEach: readonly number[]): number {
  const clock = new VirtualClock();
  const pace = new CompactionPace(clock, 1000);
  let appended = 0;
  let slots = 0;
  for (const bytes of writtenBeforeEach) {
    appended += bytes;
    const budget = pace.begin(clock.monotonicMs(), appended, URGENCY, 0);
    slots = budget.slots;
    budget.moved(CLEARED_BYTES, CLEARED_BYTES);
    pace.end(appended, budget, true);
    clock.stall(1);
  }
  return slots;
}

const trickle = (ms: number) => new Array<number>(ms).fill(ENQUEUE_BYTES);
const SHORT = lastBudget(trickle(1));

it('keeps steps short under a light write load, however far the log exceeds its bound', () => {
  expect(lastBudget(trickle(1000))).toBe(SHORT);
});

it('lengthens steps after a burst, and shortens them again within half a second', () => {
  expect(lastBudget([0, 1e9, ...trickle(100)])).toBeGreaterThan(SHORT);
  expect(lastBudget([0, 1e9, ...trickle(500)])).toBe(SHORT);
});
