import { LogCorruptError, LogVersionError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { crc32c } from './crc32c.js';
import {
  decodeSegmentHeader,
  encodeSegmentHeader,
  requireWritable,
  SEGMENT_HEADER_BYTES,
  type SegmentHeader,
} from './segment-header.js';

const HEADER: SegmentHeader = {
  compatibleFeatures: 4,
  readOnlyFeatures: 0,
  incompatibleFeatures: 0,
  storeId: Uint8Array.from({ length: 16 }, (_, index) => 200 + index),
  segmentNumber: 7,
  salt: 0x0123_4567_89ab_cdefn,
  epoch: 3,
  firstSeq: 2 ** 35,
  idFloor: 1001,
  tokenFloor: 3 * 2 ** 32,
  minSegment: 2,
  createdAtMs: 1_790_000_000_000,
  previousSegment: 6,
  previousEnd: 67_108_992,
  previousLastSeq: 2 ** 35 - 1,
  previousCrc: 0xcafe_babe,
  rankFloor: 1_790_000_000_001,
};

/** [field, offset]: one for each row of the table in docs/reference/log-format.md. */
const FIELDS = [
  ['magic', 0],
  ['formatVersion', 8],
  ['headerBytes', 10],
  ['compatibleFeatures', 12],
  ['readOnlyFeatures', 16],
  ['incompatibleFeatures', 20],
  ['storeId', 24],
  ['segmentNumber', 40],
  ['salt', 48],
  ['epoch', 56],
  ['firstSeq', 64],
  ['idFloor', 72],
  ['tokenFloor', 80],
  ['minSegment', 88],
  ['createdAtMs', 96],
  ['previousSegment', 104],
  ['previousEnd', 112],
  ['previousLastSeq', 120],
  ['previousCrc', 128],
  ['rankFloor', 132],
  ['reserved', 140],
  ['headerCrc', 252],
] as const;

function changed(at: number, value: number, fixSum: boolean): Uint8Array {
  const bytes = encodeSegmentHeader(HEADER);
  bytes[at] = value;
  if (fixSum) new DataView(bytes.buffer).setUint32(252, crc32c(bytes, 0, 252), true);
  return bytes;
}

it('round-trips a header', () => {
  const bytes = encodeSegmentHeader(HEADER);
  expect(bytes).toHaveLength(SEGMENT_HEADER_BYTES);
  expect(decodeSegmentHeader(bytes, 'file')).toEqual(HEADER);
});

it.each(FIELDS)('rejects a header whose %s (byte %i) is corrupted', (_field, at) => {
  const bytes = encodeSegmentHeader(HEADER);
  expect(() => decodeSegmentHeader(changed(at, bytes[at]! ^ 1, false), 'file')).toThrow(LogCorruptError);
});

it.each([
  ['wrong magic bytes', 0, 0x68, 'not a segment of a Holdfast log'],
  ['a future format version', 8, 2, 'format version 2'],
  ['a different header size', 10, 1, 'format version 1'],
  ['unknown incompatible features', 20, 0x80, 'bits 80'],
])('throws LogVersionError for an intact header with %s', (_what, at, value, message) => {
  const read = () => decodeSegmentHeader(changed(at, value, true), 'file');
  expect(read).toThrow(LogVersionError);
  expect(read).toThrow(message);
});

it('accepts unknown compatible features and reserved bytes', () => {
  expect(decodeSegmentHeader(changed(12, 255, true), 'file').compatibleFeatures).toBe(255);
  expect(decodeSegmentHeader(changed(200, 9, true), 'file').segmentNumber).toBe(7);
});

it('allows reading but not writing a log with unknown read-only features', () => {
  const header = decodeSegmentHeader(changed(16, 1, true), 'file');
  expect(() => requireWritable(header, 'file')).toThrow(LogVersionError);
  expect(() => requireWritable(HEADER, 'file')).not.toThrow();
});

it('rejects numbers above the safe integer range', () => {
  expect(() => decodeSegmentHeader(changed(47, 255, true), 'file')).toThrow('out of range');
});

it('rejects a truncated header', () => {
  expect(() => decodeSegmentHeader(encodeSegmentHeader(HEADER).subarray(0, 255), 'file')).toThrow('cut off');
});
