import { describe, expect, it } from 'vitest';
import { prefault } from './prefault.js';

describe('prefault', () => {
  it('leaves the memory unchanged', () => {
    const bytes = new Uint8Array(new SharedArrayBuffer(50_000));
    for (let at = 0; at < bytes.length; at++) bytes[at] = at % 3;
    const before = bytes.slice();
    prefault(new Float64Array(bytes.buffer, 192, 6000));
    expect(bytes).toEqual(before);
  });
});
