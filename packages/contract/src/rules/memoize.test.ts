import { expect, it, vi } from 'vitest';
import { memoizeRecent } from './memoize.js';

it.each([
  { texts: 10, calls: 10 },
  { texts: 100, calls: 200 },
])('calls the function $calls times for two passes over $texts strings', ({ texts, calls }) => {
  const parse = vi.fn((text: string) => Number(text));
  const numbers = Array.from({ length: 2 * texts }, (_, index) => index % texts);
  expect(numbers.map(String).map(memoizeRecent(parse))).toEqual(numbers);
  expect(parse).toHaveBeenCalledTimes(calls);
});
