import { expect, it } from 'vitest';
import { pack, toPortable, unpack } from './portable-values.js';

it.each([
  ['shared', new SharedArrayBuffer(8)],
  ['very large', new ArrayBuffer(2 ** 26)],
])('packs only the viewed part of %s memory', (_, memory) => {
  const packed = pack({ pixels: new Uint16Array(memory, 2, 2).fill(7) });
  expect(unpack(packed)).toStrictEqual({ pixels: new Uint16Array([7, 7]) });
  expect(packed.length).toBeLessThan(200);
});

it('leaves the value itself unchanged, and copies it only if a clone would change it', () => {
  const plain = { at: new Date(0), items: [new Map([[1, new Uint8Array(2)]])] };
  expect(toPortable(plain).value).toBe(plain);
  const url = new URL('https://example.org');
  const frozen = Object.freeze({ urls: Object.freeze([url]) });
  expect(unpack(pack(frozen)).urls.map(String)).toEqual([url.href]);
  expect(frozen.urls[0]).toBe(url);
});

it('keeps the values in the fields of an instance', () => {
  class Booking {
    day = Temporal.PlainDate.from('2027-01-31');
  }
  expect(unpack(pack(new Booking())).day.toString()).toBe('2027-01-31');
});
