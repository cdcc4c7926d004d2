import { expect, it } from 'vitest';
import type { LogFile } from '../disk/file-system.js';
import { ReadAhead } from './read-ahead.js';

const RECORD_BYTES = 100;
const CONTENTS = Uint8Array.from({ length: 1_000_000 }, (_, index) => (index * 7 + (index >> 8)) & 255);

/** An in-memory file that records the size of each read. */
function countingFile(contents = CONTENTS) {
  const requested: number[] = [];
  const file = {
    read(into: Uint8Array, position: number) {
      requested.push(into.length);
      const found = contents.subarray(position, position + into.length);
      into.set(found);
      return found.length;
    },
  } as LogFile;
  return { file, asked: requested };
}

const record = (offset: number, bytes = RECORD_BYTES) => CONTENTS.subarray(offset, offset + bytes);

function read(ahead: ReadAhead, file: LogFile, offset: number, bytes: number, writtenEnd?: number): Uint8Array {
  const { buffer, start } = ahead.read(file, offset, bytes, writtenEnd);
  return buffer.subarray(offset - start, offset - start + bytes);
}

it('reads ahead for several interleaved sequences', () => {
  const { file, asked: requested } = countingFile();
  const ahead = new ReadAhead();
  for (let step = 0; step < 20_000; step += RECORD_BYTES) {
    for (const offset of [step, step + 300_000, step + 600_000]) {
      expect(Buffer.compare(read(ahead, file, offset, RECORD_BYTES), record(offset))).toBe(0);
    }
  }
  expect(requested.length).toBeLessThan(20);
});

it('reads ahead only slightly for a short sequence, and not at all for distant records', () => {
  const { file, asked: requested } = countingFile();
  const ahead = new ReadAhead();
  for (const offset of [0, 100, 200_000, 400_000]) read(ahead, file, offset, RECORD_BYTES);
  expect(requested).toEqual([100, 400, 100, 100]);
});

it('reads sequential records in blocks, even with gaps between them', () => {
  const { file, asked: requested } = countingFile();
  const ahead = new ReadAhead();
  for (let offset = 0; offset + RECORD_BYTES <= CONTENTS.length; offset += 3 * RECORD_BYTES) {
    expect(Buffer.compare(read(ahead, file, offset, RECORD_BYTES), record(offset))).toBe(0);
  }
  expect(requested.length).toBeLessThan(24);
  expect(Math.max(...requested)).toBe(64 * 1024);
});

it('reads records in descending order in blocks, down to the start of the file', () => {
  const { file, asked: requested } = countingFile();
  const ahead = new ReadAhead();
  for (let offset = 999_900; offset >= 0; offset -= 3 * RECORD_BYTES) {
    expect(Buffer.compare(read(ahead, file, offset, RECORD_BYTES), record(offset))).toBe(0);
  }
  expect(requested.length).toBeLessThan(24);
  expect(Math.max(...requested)).toBe(64 * 1024);
});

it('reads only the requested bytes for random access', () => {
  const { file, asked: requested } = countingFile();
  const ahead = new ReadAhead();
  for (const offset of [600_000, 300_000, 0]) expect(read(ahead, file, offset, 50)).toEqual(record(offset, 50));
  expect(requested).toEqual([50, 50, 50]);
});

it('serves an earlier record from the cached block', () => {
  const { file, asked: requested } = countingFile();
  const ahead = new ReadAhead();
  for (const offset of [0, 100, 400, 200]) expect(read(ahead, file, offset, 100)).toEqual(record(offset));
  expect(requested.length).toBe(2);
});

it('keeps files separate and never overwrites returned bytes', () => {
  const one = countingFile();
  const other = countingFile(CONTENTS.toReversed());
  const ahead = new ReadAhead();
  const given = [0, 100, 200].map((offset) => read(ahead, one.file, offset, 100));
  for (const offset of [0, 100, 200]) {
    expect(read(ahead, other.file, offset, 100)).toEqual(CONTENTS.toReversed().subarray(offset, offset + 100));
  }
  expect(given).toEqual([0, 100, 200].map((offset) => record(offset)));
});

it('stops at the end of the file and sees later appends', () => {
  const contents = new Uint8Array(300);
  let size = 200;
  const file = {
    read(into: Uint8Array, position: number) {
      const found = contents.subarray(position, Math.min(size, position + into.length));
      into.set(found);
      return found.length;
    },
  } as LogFile;
  const ahead = new ReadAhead();
  read(ahead, file, 0, 100);
  read(ahead, file, 100, 100);
  expect(read(ahead, file, 200, 100)).toHaveLength(0);
  contents.fill(9, 200);
  size = 300;
  expect(read(ahead, file, 200, 100)).toEqual(new Uint8Array(100).fill(9));
});

it('does not cache preallocated zeros past the written end', () => {
  const contents = new Uint8Array(300).fill(9, 0, 200);
  const { file } = countingFile(contents);
  const ahead = new ReadAhead();
  for (const offset of [0, 100]) read(ahead, file, offset, 100, 200);
  contents.fill(7, 200);
  expect(read(ahead, file, 200, 100, 300)).toEqual(new Uint8Array(100).fill(7));
});

it('reads a record that is larger than a block', () => {
  const { file } = countingFile();
  const ahead = new ReadAhead();
  read(ahead, file, 0, 100);
  expect(Buffer.compare(read(ahead, file, 100, 700_000), record(100, 700_000))).toBe(0);
});
