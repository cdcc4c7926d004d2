import type { SeededRandom } from '@holdfast/testing';

export const QUEUES = ['a', 'b'];

export function pick(random: SeededRandom): number {
  return random.below(1000);
}

export function picks(random: SeededRandom): number[] {
  return Array.from({ length: between(random, 1, 4) }, () => pick(random));
}

/** Returns an integer from `min` to `max` inclusive, with a bias towards those two values. */
export function between(random: SeededRandom, min: number, max: number): number {
  return random.chance(0.1) ? random.pick([min, max]) : min + random.below(max - min + 1);
}
