import {
  LogCorruptError,
  LogVersionError,
  StoreFailedError,
  StoreLockedError,
  StoreOpenError,
} from '@holdfast/contract';
import { SeededRandom } from '@holdfast/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import { SimDisk } from '../../../test/sim/sim-disk.js';
import { SimFileSystem } from '../../../test/sim/sim-file-system.js';
import { LIMITS } from '../bounds.js';
import { encodeFrameHeader, FRAME_TYPE } from './format/frame-codec.js';
import { encodeSegmentHeader } from './format/segment-header.js';
import { LogSnapshot } from './reading/log-snapshot.js';
import { examineLog } from './recovery/log-examination.js';
import { SegmentedLog } from './segmented-log.js';
import { finishRemovals } from './writing/finish-removals.js';

const KIND = 9;
const DIRECTORY = '/data/log';
const SEGMENT_BYTES = 1000;

let system: SimFileSystem;
let seed = 0;

beforeEach(() => {
  system = new SimFileSystem(new SimDisk(), new SeededRandom(seed++));
});

function open(found: string[] = [], nextId = 1): SegmentedLog {
  const { random } = system;
  const options = { directory: DIRECTORY, fileSystem: system, random, now: () => 5, segmentBytes: SEGMENT_BYTES };
  const text = new TextDecoder();
  return SegmentedLog.open(
    { ...options, monotonicMs: () => 1 },
    {
      record: ({ buffer, offset, bodyBytes }) => found.push(text.decode(buffer.subarray(offset, offset + bodyBytes))),
      nextId: () => nextId,
    },
  );
}

function append(log: SegmentedLog, text: string): { location: number; recordBytes: number } {
  const body = new TextEncoder().encode(text);
  const { buffer, offset, location, recordBytes } = log.reserve(KIND, body.length);
  buffer.set(body, offset);
  return { location, recordBytes };
}

function commit(log: SegmentedLog, text: string) {
  const record = append(log, text);
  log.write(1);
  log.syncNow();
  return record;
}

function textOf(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

/** Simulates a process kill and reopens the log. Unsynced writes survive. */
function killAndOpen(found: string[] = []): SegmentedLog {
  system.disk.kill();
  return open(found);
}

function file(segment: number) {
  return system.open(`${DIRECTORY}/000000000${segment}.segment`, 'write');
}

it('starts empty', () => {
  const log = open();
  expect(log.recovery).toMatchObject({ kind: 'new', segments: 0, records: 0 });
  expect([log.epoch, log.idFloor, log.writtenSeq, log.durableSeq]).toEqual([1, 1, 0, 0]);
  expect(log.storeId).toHaveLength(16);
});

it('pads a frame that barely fits in a buffer grown by an earlier frame', () => {
  const log = open();
  const lengths = [...Array.from({ length: 24 }, (_, more) => 200_001 + more), 5];
  for (const length of lengths) commit(log, 'x'.repeat(length));
  log.close();

  const found: string[] = [];
  expect(open(found).recovery.kind).toBe('clean');
  expect(found.map(({ length }) => length)).toEqual(lengths);
});

it('replays records in order after a close and after a kill', () => {
  const log = open();
  append(log, 'one');
  append(log, 'two');
  expect([log.pendingRecords, log.write(1), log.pendingRecords]).toEqual([2, 1, 0]);
  log.syncNow();
  log.writeIdle();
  commit(log, 'three');
  log.close();

  const afterClose: string[] = [];
  const second = open(afterClose);
  expect(second.recovery).toMatchObject({ kind: 'clean', segments: 1, records: 3 });
  commit(second, 'four');
  const afterKill: string[] = [];
  expect(killAndOpen(afterKill).recovery).toMatchObject({ kind: 'unclean', segments: 2, records: 4 });
  expect([afterClose, afterKill]).toEqual([
    ['one', 'two', 'three'],
    ['one', 'two', 'three', 'four'],
  ]);
});

it('preallocates zeros after small frames, and leaves none after a SEAL or CLOSE', () => {
  const log = open();
  const behind = (segment: number) => file(segment).size() - file(segment).dataEnd();
  commit(log, 'one');
  const size = file(1).size();
  expect(behind(1)).toBeGreaterThanOrEqual(SEGMENT_BYTES / 4);
  commit(log, 'two');
  expect(file(1).size()).toBe(size);
  while (log.activeSegment === 1) commit(log, 'more');
  // A SEAL ends with a checksum, whose last bytes may happen to be zero.
  expect(behind(1)).toBeLessThan(4);
  log.close();
  expect(behind(2)).toBeLessThan(4);
  expect(open().recovery).toMatchObject({ kind: 'clean' });
});

it('treats preallocated zeros after a kill as the end of the log', () => {
  const log = open();
  commit(log, 'one');
  commit(log, 'two');
  const { size, end } = { size: file(1).size(), end: log.bytes };
  expect(size).toBeGreaterThan(end);
  const found: string[] = [];
  const { recovery } = killAndOpen(found);
  expect(found).toEqual(['one', 'two']);
  expect(recovery).toMatchObject({ kind: 'unclean' });
  expect(recovery.tornTail).toBeUndefined();
});

it('rejects a zeroed commit that a later frame proves was durable', () => {
  const log = open();
  commit(log, 'one');
  const from = log.bytes;
  commit(log, 'two');
  const until = log.bytes;
  commit(log, 'three');
  file(1).write(new Uint8Array(until - from), from);
  system.disk.kill();
  expect(() => open()).toThrow(expect.objectContaining({ code: 'LOG_CORRUPT', offset: from }));
});

it('repeats the truncation of preallocated zeros if its sync failed', () => {
  let taken = 0;
  for (let way = 0; way < 20; way++) {
    system = new SimFileSystem(new SimDisk(), new SeededRandom(way));
    const log = open();
    commit(log, 'one');
    // Closing syncs the zeros, truncates them and writes the CLOSE. The step after that fails.
    system.plan = { atStep: system.steps + 3, fault: 'EIO' };
    expect(() => log.close()).toThrow(StoreFailedError);
    const second = killAndOpen();
    if (second.recovery.kind === 'clean') taken++;
    commit(second, 'two');
    system.disk.crash(system.random);
    const found: string[] = [];
    open(found);
    expect(found).toEqual(['one', 'two']);
  }
  expect(taken).toBeGreaterThan(3);
});

it('excludes trailing zeros from the torn tail', () => {
  const log = open();
  commit(log, 'one');
  const { bytes } = log;
  file(1).write(new TextEncoder().encode('torn'), bytes);
  expect(killAndOpen().recovery.tornTail).toMatchObject({ offset: bytes, bytes: 4 });
});

it('continues without preallocation when the disk is nearly full', () => {
  const log = open();
  system.disk.capacityBytes = system.disk.usedBytes + 400;
  append(log, 'one');
  expect(log.write(1)).toBe(1);
  log.syncNow();
  system.disk.capacityBytes = Number.POSITIVE_INFINITY;
  const found: string[] = [];
  killAndOpen(found);
  expect(found).toEqual(['one']);
});

it('continues sequence numbers across opens and increments the epoch', () => {
  const log = open();
  commit(log, 'one');
  log.close();
  const second = open([], 500);
  // 1 RECORDS, 2 CLOSE, 3 SEAL.
  expect([second.epoch, second.writtenSeq, second.durableSeq, second.idFloor]).toEqual([2, 3, 3, 500]);
  expect(second.storeId).toEqual(log.storeId);
  commit(second, 'two');
  // 4 RECORDS, 5 SEAL. The ID floor never decreases.
  const third = killAndOpen();
  expect([third.epoch, third.writtenSeq, third.idFloor]).toEqual([3, 5, 500]);
});

it('assigns a record a permanent location before it is written', () => {
  const log = open();
  const records = ['pending', 'in the same frame', 'x'.repeat(3000)].map((text) => ({ text, ...append(log, text) }));
  const check = (at: SegmentedLog) => {
    for (const { text, location, recordBytes } of records) {
      expect(textOf(at.read(location, recordBytes))).toBe(text);
      const { buffer, offset, bodyBytes, kind } = at.readRecord(location);
      expect([kind, textOf(buffer.subarray(offset, offset + bodyBytes))]).toEqual([KIND, text]);
    }
  };
  check(log);
  log.write(1);
  check(log);
  log.syncNow();
  commit(log, 'now in the next segment');
  check(log);
  check(killAndOpen());
});

it('rejects reading a corrupted or nonexistent record', () => {
  const log = open();
  const { location, recordBytes } = commit(log, 'payload');
  expect(() => log.read(location, recordBytes - 1)).toThrow(LogCorruptError);
  expect(() => log.read(location + 8, recordBytes)).toThrow(LogCorruptError);
  expect(() => log.readRecord(location + 10_000)).toThrow(LogCorruptError);
  file(1).write(new Uint8Array([1]), (location % 2 ** 32) + 13);
  expect(() => log.read(location, recordBytes)).toThrow(/does not match its checksum/);
  expect(() => log.readRecord(location)).toThrow(/does not match its checksum/);
});

it('marks only the frames written before a sync started as durable', () => {
  const log = open();
  append(log, 'one');
  log.write(1);
  const results: unknown[] = [];
  log.sync((error, durableSeq) => results.push(error, durableSeq));
  append(log, 'two');
  expect([log.write(1), log.durableSeq, log.syncing]).toEqual([2, 0, true]);
  expect(() => log.sync(() => {})).toThrow(/one sync/);
  system.finishSyncs();
  expect([results, log.durableSeq, log.writtenSeq, log.syncing]).toEqual([[undefined, 1], 1, 2, false]);
});

it('rotates a full segment once no sync is running and no records are pending', () => {
  const log = open();
  append(log, 'x'.repeat(SEGMENT_BYTES));
  log.write(77);
  append(log, 'pending');
  log.sync(() => {});
  expect(log.segments()).toHaveLength(1);
  log.write(78);
  log.syncNow();
  expect(log.segments()).toHaveLength(1);
  system.finishSyncs();
  log.sync(() => {});
  expect(log.segments()).toMatchObject([
    { number: 1, state: 'sealed', firstSeq: '1', lastSeq: '3' },
    { number: 2, state: 'active', bytes: 256, firstSeq: '4', lastSeq: '3' },
  ]);
  expect(log.bytes).toBe(log.segments().reduce((sum, { bytes }) => sum + bytes, 0));
  system.finishSyncs();
  const found: string[] = [];
  expect(killAndOpen(found).idFloor).toBe(78);
  expect(found).toEqual(['x'.repeat(SEGMENT_BYTES), 'pending']);
});

it('does not write consecutive idle frames', () => {
  const log = open();
  commit(log, 'one');
  expect([log.writeIdle(), log.writeIdle()]).toEqual([2, 2]);
  commit(log, 'two');
  expect(log.writeIdle()).toBe(4);
  append(log, 'pending');
  expect(() => log.writeIdle()).not.toThrow();
  log.write(1);
  append(log, 'pending');
  expect(() => log.writeIdle()).toThrow(/pending records/);
});

it('accepts a frame of the maximum size and rejects a larger one', () => {
  const log = open();
  expect(() => log.reserve(KIND, LIMITS.frameBytesMax)).toThrow(/fit into one frame/);
  const { location, recordBytes } = log.reserve(KIND, LIMITS.frameBytesMax - 64 - 12);
  log.write(1);
  expect(log.read(location, recordBytes)).toHaveLength(LIMITS.frameBytesMax - 76);
  expect(killAndOpen().recovery.records).toBe(1);
});

it.each(['EIO', 'ENOSPC'] as const)('is poisoned by a write that fails with %s, and recovers on reopening', (fault) => {
  const log = open();
  const { location, recordBytes } = commit(log, 'durable');
  append(log, 'lost');
  system.plan = { atStep: system.steps, fault };
  expect(() => log.write(1)).toThrow(StoreFailedError);
  expectPoisoned(log);
  expect(textOf(log.read(location, recordBytes))).toBe('durable');
  log.abandon();
  const found: string[] = [];
  open(found);
  expect(found[0]).toBe('durable');
});

it.each(['here', 'in the background'])('is poisoned by a sync that fails %s', (where) => {
  const log = open();
  commit(log, 'durable');
  append(log, 'unknown');
  log.write(1);
  system.plan = { atStep: system.steps, fault: 'EIO' };
  const results: unknown[] = [];
  if (where === 'here') expect(() => log.syncNow()).toThrow(/EIO/);
  else log.sync((error, durableSeq) => results.push(error?.code, durableSeq));
  system.finishSyncs();
  expect(results).toEqual(where === 'here' ? [] : ['STORE_FAILED', 1]);
  expectPoisoned(log);
  log.abandon();
  log.abandon();
  const found: string[] = [];
  open(found);
  expect(found[0]).toBe('durable');
});

function expectPoisoned(log: SegmentedLog): void {
  const calls = [() => log.write(1), () => log.syncNow(), () => log.sync(() => {}), () => log.reserve(KIND, 1)];
  for (const call of [...calls, () => log.writeIdle()]) expect(call).toThrow(StoreFailedError);
}

it('releases the lock on close, even if closing fails', () => {
  const log = open();
  expect(() => open()).toThrow(StoreLockedError);
  system.plan = { atStep: system.steps, fault: 'EIO' };
  expect(() => log.close()).toThrow(StoreFailedError);
  open().close();
  open();
});

it('releases the lock if opening fails', () => {
  const fail = () => {
    throw new Error('the replay callback rejected this record');
  };
  commit(open(), 'one');
  system.disk.kill();
  const options = { directory: DIRECTORY, fileSystem: system, random: system.random, segmentBytes: SEGMENT_BYTES };
  const all = { ...options, now: () => 5, monotonicMs: () => 1 };
  expect(() => SegmentedLog.open(all, { record: fail, nextId: () => 1 })).toThrow(StoreOpenError);
  expect(open().recovery.records).toBe(1);
});

it('truncates, quarantines and reports a torn tail', () => {
  const log = open();
  commit(log, 'kept');
  const { bytes } = log.segments()[0]!;
  file(1).write(new Uint8Array([1, 2, 3]), bytes);
  const found: string[] = [];
  const { tornTail } = killAndOpen(found).recovery;
  expect(tornTail).toMatchObject({ file: `${DIRECTORY}/0000000001.segment`, offset: bytes, bytes: 3 });
  const kept = new Uint8Array(10);
  expect(system.open(tornTail!.keptAs, 'read').read(kept, 0)).toBe(3);
  expect([...kept.subarray(0, 3)]).toEqual([1, 2, 3]);
  expect(found).toEqual(['kept']);
  expect(killAndOpen().recovery.tornTail).toBeUndefined();
});

it('treats a CLOSE that was lost while recovery rewrote it as a torn tail', () => {
  const log = open();
  commit(log, 'kept');
  log.close();
  const { bytes } = log.segments()[0]!;
  open();
  file(1).write(new Uint8Array(64), bytes - 64);
  const found: string[] = [];
  expect(killAndOpen(found).recovery.tornTail).toMatchObject({ offset: bytes - 64, bytes: 128 });
  expect(found).toEqual(['kept']);
});

it('rejects a log whose first, middle or last segment is missing', () => {
  const log = open();
  for (let index = 0; index < 3; index++) commit(log, 'x'.repeat(SEGMENT_BYTES));
  commit(log, 'last');
  log.close();
  expect(log.segments()).toHaveLength(4);
  for (const { file: path } of log.segments()) {
    const moved = `${path}.away`;
    system.rename(path, moved);
    expect(() => open(), path).toThrow(/missing/);
    system.rename(moved, path);
  }
  open();
});

it('rejects a segment that is from another store, from a newer version or a directory', () => {
  const log = open();
  commit(log, 'one');
  log.close();
  const stranger = new SimFileSystem(system.disk, new SeededRandom(999));
  const path = `${DIRECTORY}/0000000002.segment`;
  stranger.createDirectory(path);
  expect(() => open()).toThrow(StoreOpenError);
  system.disk.directories.delete(path);
  const newer = encodeSegmentHeader({ ...headerLike(log), segmentNumber: 2 });
  system.open(path, 'create').write(newer, 0);
  expect(() => open()).toThrow(/another store/);
  const readOnly = { ...headerLike(log), storeId: log.storeId, segmentNumber: 2, readOnlyFeatures: 1 };
  file(2).write(encodeSegmentHeader(readOnly), 0);
  expect(() => open()).toThrow(LogVersionError);
});

function headerLike(log: SegmentedLog) {
  const features = { compatibleFeatures: 0, readOnlyFeatures: 0, incompatibleFeatures: 0 };
  const floors = { idFloor: 1, tokenFloor: 1, minSegment: 1, createdAtMs: 1, rankFloor: 1 };
  const previous = { previousSegment: 1, previousEnd: 1, previousLastSeq: 1, previousCrc: 1 };
  return { ...features, ...floors, ...previous, storeId: new Uint8Array(16), salt: 1n, epoch: log.epoch, firstSeq: 1 };
}

it('removes temporary files and keeps unrelated ones', () => {
  const log = open();
  commit(log, 'one');
  log.close();
  system.open(`${DIRECTORY}/0000000002.segment.tmp`, 'create').write(new Uint8Array(10), 0);
  system.open(`${DIRECTORY}/notes.txt`, 'create');
  open();
  const names = system.list(DIRECTORY).map(({ name }) => name);
  expect(names.toSorted()).toEqual(['0000000001.segment', '0000000002.segment', 'notes.txt']);
});

it('removes every kind of its own temporary files, and none of another program', () => {
  const create = (names) => names.map((name) => system.open(`${DIRECTORY}/${name}`, 'create'));
  const temporary = () => system.list(DIRECTORY).flatMap(({ name }) => (name.endsWith('.tmp') ? [name] : []));
  const foreign = ['0000000007.segment.mp4.tmp', 'invoice.copy.tmp', 'invoice.gone.tmp', 'invoice.pdf.tmp'];
  system.createDirectory(DIRECTORY);
  create(foreign);
  open().close();
  create(['', '.gone', '.copy', '-from-256-epoch-3'].map((kind) => `0000000007.segment${kind}.tmp`));
  create(['restore.copy.tmp']);
  open();
  finishRemovals(system, DIRECTORY, 1);
  expect(temporary().toSorted()).toEqual(foreign);
});

it('opens even if a leftover file disappears just before it is removed', () => {
  commit(open(), 'one');
  system.disk.kill();
  const racing = new SimFileSystem(system.disk, system.random);
  racing.open(`${DIRECTORY}/0000000001.segment.gone.tmp`, 'create');
  const remove = racing.remove.bind(racing);
  racing.remove = (path) => {
    remove(path);
    remove(path);
  };
  system = racing;
  const found: string[] = [];
  open(found);
  expect(found).toEqual(['one']);
});

describe('when open files are pinned, as on Windows', () => {
  beforeEach(() => {
    system.pinsOpenFiles = true;
  });

  function reopened(): string[] {
    const found: string[] = [];
    open(found).abandon();
    return found.map((text) => text.replace(/\.+$/, ''));
  }

  it.each(['before', 'after'])('opens while a reader holds a retired segment, %s its removal began', (moment) => {
    const log = open();
    for (const text of ['gone', 'kept']) commit(log, text.padEnd(SEGMENT_BYTES, '.'));
    const reader = system.open(`${DIRECTORY}/0000000001.segment`, 'read');
    log.sealed.letGo();
    log.rotateSoon();
    log.syncNow();
    if (moment === 'after') log.removeRetired();
    log.abandon();
    expect(reopened()).toEqual(['kept']);
    reader.close();
    expect(reopened()).toEqual(['kept']);
    expect(system.list(DIRECTORY).filter(({ name }) => name.startsWith('0000000001'))).toEqual([]);
  });

  it.each([false, true])(
    'recovers while a snapshot is open, once its tail is detached (unused segment: %s)',
    (hasUnused) => {
      const log = open();
      commit(log, 'one');
      log.abandon();
      if (hasUnused) reopened();
      const snapshot = LogSnapshot.take(system, DIRECTORY);
      expect(reopened).toThrow(/EPERM/);
      snapshot.detachTail();
      expect(reopened()).toEqual(['one']);
      expect(examineLog(snapshot, DIRECTORY, {}).records).toBe(1);
    },
  );

  it('makes a backup whose last segment can be replaced while the log reads its own', () => {
    const log = open();
    const [, last] = ['one', 'two'].map((text) => commit(log, text.padEnd(SEGMENT_BYTES, '.')));
    const backup = log.beginBackup('/backup');
    while (backup.step());
    log.read(last!.location, last!.recordBytes);
    expect(system.disk.isOpen(`${DIRECTORY}/0000000002.segment`)).toBe(true);
    expect(system.disk.isOpen('/backup/0000000002.segment')).toBe(false);
    expect(backup.report.linkedBytes).toBe(log.sealed.kept[0]!.bytes);
  });
});

it('renames a retired segment immediately and deletes it in the background', () => {
  const log = open();
  for (const text of ['gone', 'first']) commit(log, text.padEnd(SEGMENT_BYTES, '.'));
  log.sealed.letGo();
  log.rotateSoon();
  log.syncNow();
  const later: string[] = [];
  system.removeInBackground = (path) => later.push(path);
  log.removeRetired();
  expect(system.list(DIRECTORY).map(({ name }) => name)).not.toContain('0000000001.segment');
  expect(later).toEqual([`${DIRECTORY}/0000000001.segment.gone.tmp`]);
  expect(log.sealed.retired).toBe(0);
  // The process exits before the background deletion runs.
  system.disk.kill();
  system = new SimFileSystem(system.disk, system.random);
  const found: string[] = [];
  open(found);
  expect(found.map((text) => text.replaceAll('.', ''))).toEqual(['first']);
  expect(system.list(DIRECTORY).some(({ name }) => name.endsWith('.tmp'))).toBe(false);
});

/**
 * Writes three segments, releases the first, and kills the process at `step` of the rotation that retires it. Returns
 * whether that step was reached.
 */
function endedWhileRetiring(step: number): boolean {
  const log = open();
  for (const text of ['gone', 'first', 'second']) commit(log, text.padEnd(SEGMENT_BYTES, '.'));
  log.sealed.letGo();
  log.rotateSoon();
  system.plan = { atStep: system.steps + step, fault: 'end' };
  try {
    log.syncNow();
  } catch {
    system.disk.kill();
  }
  return system.ended;
}

it('removes retired segments only when the header that retires them is durable', () => {
  for (let round = 0; round < 3; round++) {
    for (let step = 0; ; step++) {
      let opening = 0;
      let opened = false;
      for (; !opened; opening++) {
        system = new SimFileSystem(new SimDisk(), new SeededRandom(round));
        if (!endedWhileRetiring(step)) break;
        system = new SimFileSystem(system.disk, new SeededRandom(round), { atStep: opening, fault: 'end' });
        try {
          open();
          opened = true;
        } catch {
          // Expected. The crash below may lose both what recovery wrote and what it read.
        }
        system.disk.crash(new SeededRandom(100 * round + opening));
        system = new SimFileSystem(system.disk, new SeededRandom(round));
        const found: string[] = [];
        open(found);
        expect(found.slice(-2).map((text) => text.replaceAll('.', ''))).toEqual(['first', 'second']);
      }
      if (opening === 0) break;
    }
  }
});

it('ignores and removes segments below minSegment', () => {
  const retired = { ...headerLike(open()), segmentNumber: 1 };
  system.disk.kill();
  file(1).write(encodeSegmentHeader(retired), 0);
  file(1).write(new Uint8Array(500).fill(9), 256);
  const live = {
    ...retired,
    segmentNumber: 2,
    minSegment: 2,
    epoch: 8,
    firstSeq: 70,
    previousLastSeq: 69,
    idFloor: 44,
  };
  system.open(`${DIRECTORY}/0000000002.segment`, 'create').write(encodeSegmentHeader(live), 0);
  system.disk.kill();
  const log = open();
  expect([log.epoch, log.idFloor, log.writtenSeq]).toEqual([9, 44, 69]);
  commit(log, 'goes on');
  expect(system.list(DIRECTORY).map(({ name }) => name)).toEqual(['0000000002.segment']);
  const found: string[] = [];
  expect(killAndOpen(found).segments()).toMatchObject([{ number: 2, firstSeq: '70' }, { number: 3 }]);
  expect(found).toEqual(['goes on']);
});

it('reopens only the store that was open before', () => {
  const { storeId } = open();
  const reopen = (isFormer: (id: Uint8Array) => boolean, directory = DIRECTORY) =>
    SegmentedLog.open(
      {
        directory,
        fileSystem: system,
        random: system.random,
        now: () => 5,
        monotonicMs: () => 1,
        segmentBytes: 1,
        isFormer,
      },
      { record: () => {}, nextId: () => 1 },
    );
  system.disk.kill();
  expect(() => reopen(() => false)).toThrow(/it holds another store/);
  system.createDirectory('/data/empty');
  expect(() => reopen(() => true, '/data/empty')).toThrow(/it is empty/);
  expect(() => reopen(() => true, '/data/gone')).toThrow(StoreOpenError);
  expect(system.disk.directories.has('/data/gone')).toBe(false);
  expect(reopen((id) => Buffer.compare(id, storeId) === 0).storeId).toEqual(storeId);
});

it('never mistakes a payload for a frame header', () => {
  const log = open();
  commit(log, 'one');
  const header = new Uint8Array(256);
  file(1).read(header, 0);
  // Embed in a torn frame's payload a valid-looking header that has this file's salt, is aligned, and claims that
  // everything is durable.
  const proof = new Uint8Array(64);
  const salt = new DataView(header.buffer).getBigUint64(48, true);
  const place = { salt, seq: 99, durableUpTo: 98, offset: 4096 };
  const nothing = { type: FRAME_TYPE.idle, recordsBytes: 0, recordCount: 0, recordsCrc: 0 };
  encodeFrameHeader(proof, new DataView(proof.buffer), 0, { ...place, ...nothing });
  const { buffer, offset, bodyBytes, location } = log.reserve(KIND, 300);
  const at = offset + 8 - (((location % 2 ** 32) + offset - 64) % 8);
  for (let copy = at; copy + 64 <= offset + bodyBytes; copy += 64 + 4) buffer.set(proof, copy);
  log.write(1);
  file(1).write(new Uint8Array([255]), (location % 2 ** 32) + 12);
  const found: string[] = [];
  expect(killAndOpen(found).recovery.tornTail).toBeDefined();
  expect(found).toEqual(['one']);
});
