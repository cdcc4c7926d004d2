import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { StoreFailedError } from '@holdfast/contract';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { NodeFileSystem } from '../../../src/log-store/log/node-file-system.js';
import { SegmentedLog } from '../../../src/log-store/log/segmented-log.js';
import { systemRandom } from '../../../src/runtime/system-random.js';

const KIND = 1;
const FIRST = '0000000001.segment';

let root: string;
let directory: string;
let nowMs: number;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'holdfast-presence-'));
  directory = join(root, 'store');
  nowMs = 1000;
});

afterEach(() => rmSync(root, { recursive: true }));

function open(): SegmentedLog {
  const options = { directory, fileSystem: new NodeFileSystem(), random: systemRandom, segmentBytes: 1 << 20 };
  const times = { now: () => nowMs, monotonicMs: () => nowMs };
  return SegmentedLog.open({ ...options, ...times }, { record: () => {}, nextId: () => 1 });
}

function commit(log: SegmentedLog): number {
  log.reserve(KIND, 8);
  log.write(1);
  return log.syncNow();
}

function failureOf(operation: () => unknown): StoreFailedError {
  try {
    operation();
  } catch (error) {
    if (error instanceof StoreFailedError) return error;
    throw error;
  }
  throw new Error('expected a StoreFailedError');
}

/** External changes to an open store's directory, each with the file that the error must name. */
const CHANGES: readonly (readonly [string, () => void, string])[] = [
  ['its lock file was removed', () => unlinkSync(join(directory, 'lock')), 'lock'],
  ['its lock file was replaced', () => replaceByCopy('lock'), 'lock'],
  ['its last segment was removed', () => unlinkSync(join(directory, FIRST)), FIRST],
  ['its last segment was renamed', () => renameSync(join(directory, FIRST), join(directory, 'kept')), FIRST],
  ['its last segment was replaced by a copy', () => replaceByCopy(FIRST), FIRST],
  ['its directory was removed', () => rmSync(directory, { recursive: true }), 'lock'],
  ['its directory was renamed', () => renameSync(directory, join(root, 'other')), 'lock'],
  ['its directory was replaced by a copy', () => replaceDirectory(), 'lock'],
];

function replaceByCopy(name: string): void {
  const path = join(directory, name);
  const bytes = readFileSync(path);
  renameSync(path, join(root, 'original'));
  writeFileSync(path, bytes);
}

function replaceDirectory(): void {
  renameSync(directory, join(root, 'original'));
  mkdirSync(directory);
  cpSync(join(root, 'original'), directory, { recursive: true });
}

describe.each(CHANGES)('a log when %s', (_, change, name) => {
  it.each([
    ['write', (log: SegmentedLog) => commit(log)],
    ['sync', (log: SegmentedLog) => log.sync(() => {})],
    ['close', (log: SegmentedLog) => log.close()],
  ])('is poisoned by the next %s and names the affected file', (_call, operation) => {
    const log = open();
    commit(log);
    change();
    nowMs += 100;
    const failure = failureOf(() => operation(log));
    expect(failure.outcome).toBe('unknown');
    expect(failure.message).toContain(`${join(directory, name)} was removed, moved or replaced`);
    expect(failureOf(() => commit(log))).toBe(failure);
    log.abandon();
  });
});

it('continues if only unrelated files change', () => {
  const log = open();
  commit(log);
  writeFileSync(join(directory, 'stranger'), 'hello');
  nowMs += 100;
  expect(commit(log)).toBe(2);
  log.close();
  expect(open().recovery.kind).toBe('clean');
});

it.each([
  ['on its thread', (log: SegmentedLog) => log.syncNow()],
  ['in the background', (log: SegmentedLog) => log.sync(() => {})],
])('confirms no commit into a segment that has just been removed, with a sync %s', (_, sync) => {
  const log = open();
  commit(log);
  unlinkSync(join(directory, FIRST));
  log.reserve(KIND, 8);
  log.write(1);
  expect(failureOf(() => sync(log)).message).toContain('would be lost');
  log.abandon();
});

it('checks its files at most ten times per second for writes without a sync', () => {
  const log = open();
  const write = () => log.reserve(KIND, 8) && log.write(1);
  commit(log);
  unlinkSync(join(directory, FIRST));
  nowMs += 99;
  expect(write()).toBe(2);
  nowMs += 1;
  expect(failureOf(write).message).toContain('would be lost');
  log.abandon();
});
