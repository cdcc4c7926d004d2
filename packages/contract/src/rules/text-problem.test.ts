import { expect, it } from 'vitest';
import { InvalidArgumentError, InvalidJobError } from '../errors.js';
import { checkPayload } from './job-checks.js';
import { checkResult } from './settle-checks.js';
import { bytesBeyond } from './text-problem.js';

const beyond = (payloads: readonly (string | Uint8Array | undefined)[], bytesMax: number) =>
  bytesBeyond(payloads, (payload) => payload, bytesMax);

it('counts the bytes of many payloads exactly where they come near the limit', () => {
  // Three bytes of UTF-8 each, the most that a UTF-16 unit needs.
  expect(beyond(['€€', '€'], 9)).toBeUndefined();
  expect(beyond(['€€', '€'], 8)).toBe(9);
  expect(beyond(['abc', '😀', new Uint8Array(5), undefined], 12)).toBeUndefined();
  expect(beyond(['abc', '😀', new Uint8Array(5), undefined], 11)).toBe(12);
  expect(beyond([], 0)).toBeUndefined();
});

it('tells bytes that were given away from empty ones', () => {
  const gone = Uint8Array.of(1);
  structuredClone(gone, { transfer: [gone.buffer] });
  expect(() => checkPayload(gone, 0)).toThrow(InvalidJobError);
  expect(() => checkResult(0, { result: gone })).toThrow(InvalidArgumentError);
  expect(() => checkPayload(new Uint8Array(0), 0)).not.toThrow();
  expect(() => checkResult(0, { result: new Uint8Array(0) })).not.toThrow();
});
