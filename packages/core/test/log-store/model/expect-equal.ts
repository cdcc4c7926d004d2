import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';

/** A faster `toEqual` for the inner loops of randomized runs, where `expect` would dominate the run time. */
export function expectEqual(actual: unknown, expected: unknown): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toEqual(expected);
}
