import { describe, expect, it } from 'vitest';
import { BytePattern } from './byte-pattern.js';

/** Two copies of the same bytes, the second at an odd offset. */
function twice(length: number) {
  const bytes = new Uint8Array(2 * length + 3);
  for (let at = 0; at < length; at++) bytes[at] = bytes[length + 3 + at] = 1 + (at % 100);
  return { bytes, view: new DataView(bytes.buffer), secondAt: length + 3 };
}

describe('BytePattern', () => {
  it.each([8, 9, 15, 16, 17, 40, 1024])('matches %i equal bytes, and does not match if any bit differs', (length) => {
    const { bytes, view, secondAt } = twice(length);
    const pattern = new BytePattern();
    expect(pattern.take(view, 0, length)).toBe(true);
    expect(pattern.isAt(view, secondAt)).toBe(true);
    const overlooked: number[] = [];
    for (let bit = 0; bit < 8 * length; bit++) {
      bytes[secondAt + (bit >>> 3)]! ^= 1 << (bit & 7);
      if (pattern.isAt(view, secondAt)) overlooked.push(bit);
      bytes[secondAt + (bit >>> 3)]! ^= 1 << (bit & 7);
    }
    expect(overlooked).toEqual([]);
  });

  it.each([0, -0, Number.NaN])('rejects bytes that read as the double %d', (value) => {
    const { view } = twice(24);
    view.setFloat64(8, value, true);
    expect(new BytePattern().take(view, 0, 24)).toBe(false);
  });

  it.each([7, 1025])('rejects a pattern of %i bytes', (length) => {
    expect(new BytePattern().take(twice(length).view, 0, length)).toBe(false);
  });
});
