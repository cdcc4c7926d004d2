import { expect, it } from 'vitest';
import { findDataEnd } from './data-end.js';

/** A file that returns short reads: half of the requested bytes. */
function fileOf(contents: Uint8Array) {
  return {
    read(into: Uint8Array, position: number): number {
      const found = contents.subarray(position, position + Math.ceil(into.length / 2));
      into.set(found);
      return found.length;
    },
  };
}

it.each([
  ['an empty file', 0, [], 0],
  ['a file of zeros', 300_000, [], 0],
  ['a file without trailing zeros', 300_000, [5, 299_999], 300_000],
  ['a file with a few trailing zeros', 300_000, [299_990], 299_991],
  ['a file with more trailing zeros than fit in one chunk', 300_000, [0, 7], 8],
  ['a byte at the end of a chunk', 300_000, [300_000 - 4096 - 65_536 - 1], 300_000 - 4096 - 65_536],
  ['a byte at the start of a chunk', 300_000, [300_000 - 4096 - 65_536], 300_000 - 4096 - 65_536 + 1],
])('finds the last non-zero byte in %s', (_what, size, places, end) => {
  const contents = new Uint8Array(size);
  for (const place of places) contents[place] = 1;
  expect(findDataEnd(fileOf(contents), size)).toBe(end);
});
