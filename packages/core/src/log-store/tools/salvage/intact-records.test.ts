import { expect, it } from 'vitest';
import type { LogFile } from '../../log/disk/file-system.js';
import { crc32c } from '../../log/format/crc32c.js';
import { FRAME_HEADER_BYTES, FRAME_TYPE } from '../../log/format/frame-codec.js';
import { ReadWindow } from '../../log/reading/read-window.js';
import { findIntactRecords } from './intact-records.js';

const OFFSET = 512;

function record(body: Uint8Array, kind = 1): Buffer {
  const bytes = Buffer.alloc(12 + body.length);
  bytes.writeUInt32LE(body.length, 0);
  bytes[8] = kind;
  bytes.set(body, 12);
  bytes.writeUInt32LE(crc32c(bytes, 8), 4);
  return bytes;
}

/** Salvages `records` from a damaged frame at OFFSET. */
function salvage(
  records: Buffer,
  options: { readonly count: number; readonly header: boolean; readonly frames?: number },
) {
  const padding = (8 - (records.length % 8)) % 8;
  const bytes = Buffer.concat([Buffer.alloc(OFFSET + FRAME_HEADER_BYTES), records, Buffer.alloc(padding)]);
  const file = {
    size: () => bytes.length,
    read: (into: Uint8Array, position: number) => bytes.copy(into, 0, position),
  } as LogFile;
  const window = new ReadWindow();
  window.use(file, bytes.length);
  const header = {
    type: FRAME_TYPE.records,
    recordsBytes: records.length,
    recordCount: options.count,
    salt: 0n,
    seq: 5,
    durableUpTo: 4,
    offset: OFFSET,
    recordsCrc: 0,
  };
  const { intact, lost, at } = findIntactRecords(window, {
    type: 'damage',
    offset: OFFSET,
    end: bytes.length,
    problem: '',
    firstSeq: 5,
    lastSeq: 5 + (options.frames ?? 1) - 1,
    header: options.header ? header : undefined,
    heldNoRecords: false,
  });
  return { intact: intact.map((place) => place - at - FRAME_HEADER_BYTES), lost };
}

const row = [
  record(Buffer.alloc(30, 1)),
  record(Buffer.alloc(50, 2)),
  record(Buffer.alloc(7, 3)),
  record(Buffer.alloc(20, 4)),
];
const STARTS = [0, 42, 104, 123];

function changed(at: number, value: number): Buffer {
  const bytes = Buffer.concat(row);
  bytes[at] = value;
  return bytes;
}

it('recovers all records except the corrupted one', () => {
  expect(salvage(changed(60, 9), { count: 4, header: true })).toEqual({ intact: [0, 104, 123], lost: 1 });
});

it('recovers the records after one with a corrupted length', () => {
  for (const at of [42, 43, 44, 45]) {
    expect(salvage(changed(at, 77), { count: 4, header: true })).toEqual({ intact: [0, 104, 123], lost: 1 });
  }
});

it('recovers the leading records of a frame without a header, and detects when they fill it', () => {
  expect(salvage(Buffer.concat(row), { count: 4, header: false })).toEqual({ intact: STARTS, lost: 0 });
  expect(salvage(Buffer.concat(row), { count: 4, header: false, frames: 2 })).toEqual({
    intact: STARTS,
    lost: undefined,
  });
  expect(salvage(changed(60, 9), { count: 4, header: false })).toEqual({ intact: [0], lost: undefined });
});

it('never mistakes a record embedded in a payload for a real one', () => {
  const forged = record(Buffer.from('forged'), 3);
  const host = record(Buffer.concat([Buffer.alloc(10, 5), forged]));
  const behind = record(Buffer.alloc(9, 6));
  // The corrupted length makes the outer record end just before the embedded one.
  const bytes = Buffer.concat([host, behind]);
  bytes.writeUInt32LE(10, 0);
  expect(salvage(bytes, { count: 2, header: true })).toEqual({ intact: [host.length], lost: 1 });
  // The outer record is the last in its frame.
  const last = Buffer.concat([behind, host]);
  last.writeUInt32LE(10, behind.length);
  expect(salvage(last, { count: 2, header: true })).toEqual({ intact: [0], lost: 1 });
});

it('recovers nothing when two record sequences are possible', () => {
  const inner = record(Buffer.alloc(5, 7));
  // Either the inner or the outer record could be the last in this frame.
  const outer = record(Buffer.concat([Buffer.alloc(3, 8), inner]));
  const first = record(Buffer.alloc(12, 9));
  const bytes = Buffer.concat([first, outer]);
  bytes[2] = 1;
  expect(salvage(bytes, { count: 2, header: true })).toEqual({ intact: [], lost: 2 });
});

it('recovers nothing from zeros, and tolerates a length that exceeds the frame', () => {
  expect(salvage(Buffer.alloc(200), { count: 3, header: true })).toEqual({ intact: [], lost: 3 });
  expect(salvage(changed(3, 255), { count: 4, header: true })).toEqual({ intact: [42, 104, 123], lost: 1 });
});
