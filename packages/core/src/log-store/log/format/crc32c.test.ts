import { crc32c as nativeCrc32c } from 'node:zlib';
import { expect, it, vi } from 'vitest';
import { crc32c } from './crc32c.js';

const LENGTHS = [0, 1, 15, 16, 17, 31, 32, 33, 63, 191, 192, 193, 1000, 70_000];
const bytes = Uint8Array.from({ length: 70_100 }, (_, index) => (index * 7919) >>> 3);

it("computes CRC-32C (Castagnoli), not zlib's CRC-32", () => {
  expect(crc32c(new TextEncoder().encode('123456789'))).toBe(0xe3069283);
});

it.each(LENGTHS)('matches the native checksum for %i bytes', (length) => {
  expect(crc32c(bytes, 5, 5 + length)).toBe(nativeCrc32c(bytes.subarray(5, 5 + length)));
});

it.each(LENGTHS)('gives the same checksum for %i bytes in chunks and in one call', (length) => {
  const middle = Math.floor(length / 3);
  expect(crc32c(bytes, middle, length, crc32c(bytes, 0, middle))).toBe(crc32c(bytes, 0, length));
});

it('computes the same checksums in JavaScript on a runtime without zlib.crc32c', async () => {
  vi.resetModules();
  vi.doMock('node:zlib', () => ({ default: {} }));
  const { crc32c: inJavaScript } = await import('./crc32c.js');
  vi.doUnmock('node:zlib');
  for (const length of LENGTHS) {
    expect(inJavaScript(bytes, 5, 5 + length, 77)).toBe(nativeCrc32c(bytes.subarray(5, 5 + length), 77));
  }
});

it('gives runs of zeros of different lengths different checksums', () => {
  expect(crc32c(new Uint8Array(8))).not.toBe(0);
  expect(crc32c(new Uint8Array(8))).not.toBe(crc32c(new Uint8Array(16)));
});

it('checksums alternating views of one buffer correctly, with and without a DataView', () => {
  const views = [bytes.subarray(3, 103), bytes.subarray(50, 150), Buffer.from(bytes.subarray(7, 107))];
  for (const view of [...views, ...views]) {
    const wanted = nativeCrc32c(view.subarray(20, 90));
    expect(crc32c(view, 20, 90)).toBe(wanted);
    expect(crc32c(view, 20, 90, 0, new DataView(view.buffer, view.byteOffset, view.length))).toBe(wanted);
  }
});
