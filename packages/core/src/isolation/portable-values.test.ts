import { expect, it } from 'vitest';
import { pack, packForCodec, toPortable, unpack } from './portable-values.js';

it.each([
  ['shared', new SharedArrayBuffer(8)],
  ['very large', new ArrayBuffer(2 ** 26)],
])('packs only the viewed part of %s memory', (_, memory) => {
  const packed = pack({ pixels: new Uint16Array(memory, 2, 2).fill(7) });
  expect(unpack(packed)).toStrictEqual({ pixels: new Uint16Array([7, 7]) });
  expect(packed.length).toBeLessThan(200);
});

it('leaves the value itself unchanged, and does not copy plain data', () => {
  const plain = { at: new Date(0), items: [{ id: 1 }] };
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

it('copies a proxy, which cannot be cloned', () => {
  expect(unpack(pack({ order: new Proxy({ lines: new Proxy([1], {}) }, {}) }))).toStrictEqual({
    order: { lines: [1] },
  });
});

it('is not slowed by a value that reaches its parts by very many paths', () => {
  const shared = Array.from({ length: 50 }).reduce((next) => [next, next], []);
  const [left, right] = unpack(pack(shared));
  expect(left).toBe(right);
});

it("passes the result of an instance's toJSON to a codec, and leaves built-in values to the codec", () => {
  class Money {
    #amount = '5.00';
    toJSON = () => this.#amount;
  }
  const builtIn = { at: new Date(0), bytes: Buffer.from('hi'), url: new URL('https://example.org') };
  expect(unpack(packForCodec({ price: new Money(), ...builtIn }))).toStrictEqual({ price: '5.00', ...builtIn });
});
