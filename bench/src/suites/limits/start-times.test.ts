import { expect, it } from 'vitest';
import { mostInWindow, rateReached } from './start-times.js';

it('finds the same rate whether starts come in bursts or evenly', () => {
  const rate = { max: 2, perMs: 100 };
  expect(rateReached([0, 0, 100, 100, 200], rate)).toBe(1);
  expect(rateReached([0, 50, 100, 150, 200], rate)).toBe(1);
  expect(rateReached([0, 0, 125, 125, 250], rate)).toBe(0.8);
});

it('finds a burst across the boundary of two fixed windows', () => {
  expect(mostInWindow([0, 90, 100, 100, 200, 200], 100)).toBe(3);
  expect(mostInWindow([0, 90, 100, 190, 200, 290], 100)).toBe(2);
});
