import { expect, it } from 'vitest';
import { SeededRandom } from '../src/seeded-random.js';

it('produces the same numbers only for the same seed', () => {
  const numbers = (seed: number) => {
    const random = new SeededRandom(seed);
    return Array.from({ length: 20 }, () => random.fraction());
  };
  expect(numbers(42)).toEqual(numbers(42));
  expect(numbers(43)).not.toEqual(numbers(42));
});

it('stays within its bounds and reaches both ends', () => {
  const random = new SeededRandom(7);
  const drawn = new Set(Array.from({ length: 500 }, () => random.between(3, 6)));
  expect([...drawn].sort()).toEqual([3, 4, 5, 6]);
});

it('keeps the sequence on which pinned seeds and golden files depend', () => {
  const random = new SeededRandom(1);
  expect([random.fraction(), random.fraction()]).toEqual([0.6270739405881613, 0.002735721180215478]);
});
