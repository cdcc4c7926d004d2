import { SeededRandom } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { SimDisk } from '../../../../test/sim/sim-disk.js';
import { SimFileSystem } from '../../../../test/sim/sim-file-system.js';
import type { LogFile } from '../disk/file-system.js';
import type { SegmentHeader } from '../format/segment-header.js';
import { SegmentWriter } from './segment-writer.js';

const MIB = 1024 * 1024;
const frame = (bytes: number) => new Uint8Array(bytes).fill(7);

function makeWriter(segmentBytes: number, disk: Partial<LogFile> = {}) {
  const system = new SimFileSystem(new SimDisk(), new SeededRandom(1));
  system.createDirectory('/log');
  const file = system.open('/log/one', 'create');
  const made: number[] = [];
  const counting = {
    write: (bytes: Uint8Array, position: number) => file.write(bytes, position),
    truncate: (bytes: number) => file.truncate(bytes),
    syncData: () => file.syncData(),
    makeRoom(bytes: number, position: number) {
      made.push(bytes);
      return file.makeRoom(bytes, position);
    },
    ...disk,
  };
  return { writer: new SegmentWriter(counting as LogFile, {} as SegmentHeader, segmentBytes), file, made };
}

it('preallocates growing, page-aligned ranges for small frames', () => {
  const { writer, file, made } = makeWriter(64 * MIB);
  for (let frames = 0; frames < 5000; frames++) writer.append(frame(200));
  expect(made.length).toBeLessThan(12);
  expect(Math.max(...made)).toBeLessThanOrEqual(256 * 1024 + 4096);
  expect(file.size() % 4096).toBe(0);
  expect(file.size() - writer.end).toBeLessThanOrEqual(256 * 1024 + 4096);
});

it('does not preallocate after a large frame, and then restarts with a small range', () => {
  const { writer, made } = makeWriter(64 * MIB);
  writer.append(frame(40_000));
  expect(made).toEqual([]);
  for (let frames = 0; frames < 200; frames++) writer.append(frame(200));
  writer.append(frame(400_000));
  made.length = 0;
  writer.append(frame(200));
  expect(made).toHaveLength(1);
  expect(made[0]).toBeLessThan(13_000);
});

it('does not preallocate if segmentBytes is 0', () => {
  const { writer, file } = makeWriter(0);
  writer.append(frame(200));
  expect(file.size()).toBe(writer.end);
});

it('stops preallocating on a full disk, and truncates any partial preallocation', () => {
  let asked = 0;
  const { writer, file } = makeWriter(MIB, {
    makeRoom(bytes, position) {
      asked++;
      file.write(new Uint8Array(bytes / 2), position);
      return 0;
    },
  });
  for (let frames = 0; frames < 3; frames++) writer.append(frame(300));
  expect(file.size()).toBeGreaterThan(writer.end);
  writer.appendLast(frame(64));
  expect(asked).toBe(1);
  expect(file.size()).toBe(writer.end);
  expect(file.dataEnd()).toBe(writer.end);
});

it('truncates the preallocated space before the last frame', () => {
  const { writer, file } = makeWriter(MIB);
  writer.append(frame(200));
  expect(file.size()).toBeGreaterThan(writer.end);
  writer.appendLast(frame(64));
  expect(file.size()).toBe(writer.end);
});
