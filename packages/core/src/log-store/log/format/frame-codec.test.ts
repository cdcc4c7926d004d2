import { expect, it } from 'vitest';
import {
  decodeFrameHeader,
  encodeFrameHeader,
  FRAME_HEADER_BYTES,
  FRAME_TYPE,
  type FrameHeader,
  frameBytes,
} from './frame-codec.js';

const HEADER: FrameHeader = {
  type: FRAME_TYPE.records,
  recordsBytes: 345,
  recordCount: 7,
  salt: 0xfedc_ba98_7654_3210n,
  seq: 2 ** 40 + 5,
  durableUpTo: 2 ** 40 + 3,
  offset: 2 ** 33 + 8,
  recordsCrc: 0xdeadbeef,
};

function encode(header: FrameHeader): Uint8Array {
  const bytes = new Uint8Array(FRAME_HEADER_BYTES);
  encodeFrameHeader(bytes, new DataView(bytes.buffer), 0, header);
  return bytes;
}

function decode(bytes: Uint8Array): FrameHeader | undefined {
  return decodeFrameHeader(bytes, new DataView(bytes.buffer), 0);
}

it('round-trips a header', () => {
  expect(decode(encode(HEADER))).toEqual(HEADER);
});

it('starts with the magic bytes HFRM', () => {
  expect(new TextDecoder().decode(encode(HEADER).subarray(0, 4))).toBe('HFRM');
});

it.each([
  ['magic', 0],
  ['type', 4],
  ['reserved', 5],
  ['recordsBytes', 8],
  ['recordCount', 12],
  ['salt', 16],
  ['seq', 24],
  ['durableUpTo', 32],
  ['offset', 40],
  ['recordsCrc', 48],
  ['reserved', 52],
  ['headerCrc', 60],
])('rejects a header whose %s (byte %i) is corrupted', (_field, at) => {
  const bytes = encode(HEADER);
  bytes[at]! ^= 1;
  expect(decode(bytes)).toBeUndefined();
});

it.each<[string, Partial<FrameHeader>]>([
  ['claims to have been durable before it was written', { durableUpTo: HEADER.seq }],
  ['has type RECORDS but no records', { recordCount: 0 }],
  ['exceeds the maximum frame size', { recordsBytes: 2 ** 32 - 1 }],
  ['has type SEAL but contains records', { type: FRAME_TYPE.seal }],
])('rejects a header with a valid checksum that %s', (_what, overrides) => {
  expect(decode(encode({ ...HEADER, ...overrides }))).toBeUndefined();
});

it('rejects unknown frame types, including zero', () => {
  for (const type of [0, 5, 255]) {
    expect(decode(encode({ ...HEADER, type: type as FrameHeader['type'] }))).toBeUndefined();
  }
  expect(decode(new Uint8Array(FRAME_HEADER_BYTES))).toBeUndefined();
});

it.each([
  [0, 64],
  [1, 72],
  [8, 72],
  [9, 80],
])('pads %i bytes of records to a frame of %i bytes', (records, frame) => {
  expect(frameBytes(records)).toBe(frame);
});
