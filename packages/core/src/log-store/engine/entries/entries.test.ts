import { StoreFullError } from '@holdfast/contract';
import { WAKES_NAMESPACE } from '@holdfast/contract/internal';
import { describe, expect, it, vi } from 'vitest';
import { filesOf, openFiles } from '../../../../test/log-store/log/golden-scenario.js';
import { EngineHarness, SHAPE } from '../../../../test/log-store/model/engine-harness.js';
import {
  allEntries,
  commit,
  NAMESPACE,
  put,
  read,
  startCommit,
  startRead,
} from '../../../../test/log-store/model/entry-harness.js';
import { featuresOf } from '../../../../test/log-store/model/segments.js';
import { LOG_FEATURE } from '../../log/log-record.js';
import { examineLog } from '../../log/recovery/log-examination.js';
import { SegmentedLog } from '../../log/segmented-log.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { inColumns } from '../enqueue/engine-jobs.js';

const KIB = 1024;
const BY = { actor: 'olga' };
const ONE_JOB = inColumns([{ shape: SHAPE, payload: '{}' }]);
const KEY_A = { namespace: NAMESPACE, keys: ['a'] };

/** A store whose log already has the feature bit. */
function withEntry(options = {}): EngineHarness {
  const harness = new EngineHarness(options);
  commit(harness, { writes: [put('a', 'old')] });
  return harness;
}

/** Writes garbage until compaction has deleted every segment that exists now. */
function compactAway(harness: EngineHarness): void {
  const last = harness.engine.storage().segments.at(-1)!.number;
  for (let round = 0; round < 2000 && harness.engine.storage().segments[0]!.number <= last; round++) {
    commit(harness, { writes: [put('noise', 'n'.repeat(500), { namespace: 'noise' })] });
    harness.advance(5);
  }
  expect(harness.engine.storage().segments[0]!.number).toBeGreaterThan(last);
}

function snapshotFiles(harness: EngineHarness): Map<string, Uint8Array> {
  const done = vi.fn();
  harness.engine.snapshot('/backup', done);
  harness.settle();
  for (let step = 0; step < 100 && done.mock.calls.length === 0; step++) harness.advance(1);
  expect(done.mock.calls[0]?.[0]).toBeUndefined();
  const files = [...harness.disk.directory('/backup').current].filter(([name]) => name.endsWith('.segment'));
  return new Map(files.map(([name, { current }]) => [name, Uint8Array.from(current)]));
}

describe('a commit that is not durable yet', () => {
  it('delays the reads and conflicts that have seen it', () => {
    const harness = withEntry();
    const [{ version } = { version: '' }] = allEntries(harness);
    const change = { writes: [put('a', 'new', { ifVersion: version, jobCount: 1 })], jobs: ONE_JOB };
    const calls = [startCommit(harness, change), startCommit(harness, change), startRead(harness, KEY_A)];
    harness.engine.endTurn();
    expect(calls.map(({ called }) => called)).toEqual([0, 0, 0]);
    expect(harness.engine.jobStates([harness.text(1)])).toEqual(['missing']);
    harness.settle();
    const results = [{ outcome: 'committed' }, { outcome: 'conflict' }, { entries: [{ value: 'new' }] }];
    expect(calls.map(({ value }) => value)).toMatchObject(results);
    expect(harness.engine.jobStates([harness.text(1)])).toEqual(['ready']);
  });

  it('does not delay a read that allows unsynced commits', () => {
    const harness = withEntry();
    const write = startCommit(harness, { writes: [put('a', 'new')] });
    const done = vi.fn();
    harness.engine.entries(KEY_A, true, done);
    harness.engine.endTurn();
    expect(write.called).toBe(0);
    expect(done.mock.calls).toMatchObject([[undefined, { entries: [{ value: 'new' }] }]]);
  });

  it('has an unknown outcome if the disk fails, and the calls that waited for it are rejected', () => {
    const harness = withEntry();
    const calls = [
      startCommit(harness, { writes: [put('a', 'new')] }),
      startCommit(harness, { writes: [put('a', 'other', { ifVersion: null })] }),
      startRead(harness, KEY_A),
    ];
    vi.spyOn(harness.files, 'beginSync').mockImplementation(() => {
      throw new Error('EIO');
    });
    harness.settle();
    expect(calls.map(({ error }) => error?.outcome)).toEqual(['unknown', 'rejected', 'rejected']);
  });
});

it('writes a commit as one frame, even if that exceeds the usual frame size', () => {
  const harness = withEntry({ segmentBytes: 64 * KIB * KIB });
  const [old] = harness.enqueue({});
  const large = Array.from({ length: 9 }, (_, index) => put(`large ${index}`, 'v'.repeat(KIB * KIB)));
  const writes = [put('a', 'new', { jobCount: 1 }), ...large];
  commit(harness, { writes, jobs: ONE_JOB, cancel: { ids: [harness.text(old!)], by: BY } });
  const frames: number[][] = [];
  examineLog(harness.files, '/store', {
    frame: () => frames.push([]),
    record: ({ kind }) => frames.at(-1)!.push(kind),
  });
  expect(frames.at(-1)).toEqual([RECORD.enqueue, ...writes.map(() => RECORD.entry), RECORD.cancel]);
});

it('reads only the records of a page, and none to write', () => {
  const harness = withEntry();
  const writes = Array.from({ length: 1000 }, (_, index) => put(`key ${index}`, 'v', { dueAtMs: index }));
  const readRecord = vi.spyOn(SegmentedLog.prototype, 'readRecord');
  commit(harness, { writes });
  commit(harness, { writes });
  expect(read(harness, { namespace: NAMESPACE, prefix: 'key 5', limit: 2, count: true }).total).toBe(111);
  read(harness, { namespace: NAMESPACE, due: true, limit: 2 });
  // A page reads one more record than it returns.
  expect(readRecord).toHaveBeenCalledTimes(6);
  readRecord.mockRestore();
});

describe('the feature bit', () => {
  it('stays clear until an entry is written', () => {
    const harness = new EngineHarness();
    const [id] = harness.enqueue({});
    allEntries(harness);
    commit(harness, { writes: [put('a', 'never', { ifVersion: 'other' })] });
    commit(harness, { writes: [put('a', null)], cancel: { ids: [harness.text(id!)], by: BY } });
    harness.reopen();
    expect(harness.state(id!)).toBe('cancelled');
    expect(featuresOf(filesOf(harness))).toEqual([0, 0]);
  });

  it('is set in a new segment, after a running sync has ended', () => {
    const harness = new EngineHarness();
    const before = harness.startEnqueue({});
    harness.engine.endTurn();
    const calls = [before, startCommit(harness, { writes: [put('a', 'first')] }), harness.startEnqueue({})];
    harness.engine.endTurn();
    expect(featuresOf(filesOf(harness))).toEqual([0]);
    harness.settle();
    expect(calls.map(({ value }) => value)).toMatchObject([{ firstId: 1 }, { outcome: 'committed' }, { firstId: 2 }]);
    expect(featuresOf(filesOf(harness))).toEqual([0, LOG_FEATURE.entries]);
  });

  it('is inherited by later segments, opens and backups', () => {
    const harness = withEntry({ segmentBytes: 2000 });
    for (const how of ['closed', 'killed', 'crashed'] as const) harness.reopen(how);
    expect(new Set(featuresOf(filesOf(harness)).slice(1))).toEqual(new Set([LOG_FEATURE.entries]));
    compactAway(harness);
    expect(new Set(featuresOf(snapshotFiles(harness)))).toEqual(new Set([LOG_FEATURE.entries]));
  });
});

describe('compaction', () => {
  it('keeps entries unchanged, and deleted ones deleted', () => {
    const harness = withEntry({ segmentBytes: 2000 });
    const many = Array.from({ length: 50 }, (_, index) => put(`key ${index}`, 'v'.repeat(400), { dueAtMs: index }));
    commit(harness, { writes: [...many, put('job', '', { jobCount: 1 })], jobs: ONE_JOB });
    harness.reopen();
    commit(harness, { writes: [put('a', null), put('key 7', null), put('key 8', 'changed')] });
    const before = allEntries(harness);
    expect(before).toHaveLength(50);
    for (const how of ['killed', 'crashed'] as const) {
      compactAway(harness);
      expect(allEntries(harness)).toEqual(before);
      harness.reopen(how);
      expect(allEntries(harness)).toEqual(before);
    }
  });

  it('stops at a corrupt entry until that is replaced, and only reads of it fail', () => {
    const harness = withEntry({ segmentBytes: 2000 });
    commit(harness, { writes: [put('b', 'will be damaged')] });
    harness.damage('will be damaged');
    for (let round = 0; round < 40; round++) {
      commit(harness, { writes: [put('a', 'n'.repeat(500))] });
      harness.advance(5);
    }
    expect(harness.engine.storage().compaction?.stoppedBy?.problem).toContain('checksum');
    expect(() => allEntries(harness)).toThrow(expect.objectContaining({ code: 'LOG_CORRUPT' }));
    expect(read(harness, KEY_A).entries).toHaveLength(1);
    commit(harness, { writes: [put('b', 'replaced')] });
    compactAway(harness);
    harness.reopen();
    expect(allEntries(harness)).toMatchObject([{ key: 'a' }, { value: 'replaced' }]);
  });
});

it('never repeats a version, even if no record of it remains or a backup is restored', () => {
  const versions: string[] = [];
  const writeAndDelete = (store: EngineHarness) => {
    commit(store, { writes: [put('a', 'value')] });
    versions.push(allEntries(store)[0]!.version);
    commit(store, { writes: [put('a', null)] });
  };
  const harness = new EngineHarness({ segmentBytes: 2000 });
  writeAndDelete(harness);
  const backup = snapshotFiles(harness);
  for (const how of ['closed', 'killed', 'crashed'] as const) {
    compactAway(harness);
    harness.reopen(how);
    writeAndDelete(harness);
  }
  writeAndDelete(openFiles(backup, 0));
  expect(new Set(versions).size).toBe(5);
});

describe('on a full disk', () => {
  const RESERVE = 64 * KIB;
  const VALUE = 'v'.repeat(500);

  /** Writes entries until one is rejected, and returns their keys. */
  function fill(harness: EngineHarness, prefix: string, essential: boolean): string[] {
    for (const keys: string[] = []; keys.length < 10_000;) {
      const key = `${prefix} ${keys.length}`;
      const result = startCommit(harness, { writes: [put(key, VALUE)], essential });
      harness.settle();
      if (result.error?.code === 'STORE_FULL') return keys;
      keys.push(key);
    }
    throw new Error('the disk never filled up');
  }

  function fullStore() {
    const harness = new EngineHarness({ segmentBytes: 64 * KIB, reserveBytes: RESERVE });
    harness.disk.capacityBytes = 512 * KIB;
    harness.advance(100);
    return { harness, keys: fill(harness, 'regular', false) };
  }

  it('essential commits with jobs stop first, then messages, and then the others', () => {
    const { harness } = fullStore();
    const spawn = () => ({ writes: [put('a', VALUE, { jobCount: 1 })], jobs: ONE_JOB });
    const message = (key: string) => ({ writes: [put(key, VALUE, { namespace: WAKES_NAMESPACE, ifVersion: null })] });
    for (const change of [spawn, message, (key: string) => ({ writes: [put(key, VALUE)] })]) {
      expect(() => commit(harness, change('first'))).toThrow(StoreFullError);
      expect(commit(harness, { ...change('first'), essential: true })).toMatchObject({ outcome: 'committed' });
      expect(() => {
        for (let key = 0; key < 1000; key++) commit(harness, { ...change(String(key)), essential: true });
      }).toThrow(StoreFullError);
    }
  });

  it('essential deletions go furthest, and free the space', () => {
    const { harness, keys } = fullStore();
    keys.push(...fill(harness, 'essential', true));
    for (let from = 0; from < keys.length; from += 50) {
      commit(harness, { writes: keys.slice(from, from + 50).map((key) => put(key, null)), essential: true });
      for (let step = 0; step < 20; step++) harness.advance(500);
    }
    expect(harness.fatal).toEqual([]);
    expect(harness.engine.full).toBeUndefined();
    expect(commit(harness, { writes: [put('a', VALUE)] })).toMatchObject({ outcome: 'committed' });
  });
});
