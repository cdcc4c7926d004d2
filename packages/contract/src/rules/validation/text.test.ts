import { expect, it } from 'vitest';
import { InvalidArgumentError, InvalidJobError } from '../../errors.js';
import { checkPayload } from './jobs.js';
import { checkResult } from './settling.js';
import { bytesBeyond } from './text.js';

const beyond = (payloads: readonly (string | Uint8Array | undefined)[], bytesMax: number) =>
  bytesBeyond(payloads, (payload) => payload, bytesMax);

it('counts the total size of payloads exactly near the limit', () => {
  // Each € takes three bytes in UTF-8, the maximum for one UTF-16 unit.
  expect(beyond(['€€', '€'], 9)).toBeUndefined();
  expect(beyond(['€€', '€'], 8)).toBe(9);
  expect(beyond(['abc', '😀', new Uint8Array(5), undefined], 12)).toBeUndefined();
  expect(beyond(['abc', '😀', new Uint8Array(5), undefined], 11)).toBe(12);
  expect(beyond([], 0)).toBeUndefined();
});

it('distinguishes a detached buffer from an empty one', () => {
  const gone = Uint8Array.of(1);
  structuredClone(gone, { transfer: [gone.buffer] });
  expect(() => checkPayload(gone, 0)).toThrow(InvalidJobError);
  expect(() => checkResult(0, { result: gone })).toThrow(InvalidArgumentError);
  expect(() => checkPayload(new Uint8Array(0), 0)).not.toThrow();
  expect(() => checkResult(0, { result: new Uint8Array(0) })).not.toThrow();
});
