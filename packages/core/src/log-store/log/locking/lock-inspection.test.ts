import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { NodeFileSystem } from '../node-file-system.js';
import { inspectLock, lockWithoutWriting } from './lock-inspection.js';

const fileSystem = new NodeFileSystem();
const onLinux = process.platform === 'linux';
let directory: string;
let path: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'holdfast-inspection-'));
  path = join(directory, 'lock');
});

afterEach(() => rmSync(directory, { recursive: true }));

function take() {
  const lock = fileSystem.lock(path);
  if ('holderPid' in lock) throw new Error('The lock is already held.');
  return lock;
}

it('reports the lock holder without creating a lock file', () => {
  expect(inspectLock(directory)).toEqual({ held: 'no', holderPid: undefined });
  expect(existsSync(path)).toBe(false);
  const lock = take();
  expect(inspectLock(directory)).toEqual({ held: onLinux ? 'yes' : 'unknown', holderPid: process.pid });
  lock.unlock();
  expect(inspectLock(directory)).toEqual({ held: onLinux ? 'no' : 'unknown', holderPid: process.pid });
});

it('does not take the lock while inspecting it', () => {
  take().unlock();
  inspectLock(directory);
  take().unlock();
});

it('excludes owners but not other readers while the shared lock is held, and writes nothing', () => {
  take().unlock();
  const before = { text: readFileSync(path, 'utf8'), changedMs: statSync(path).mtimeMs };
  const one = lockWithoutWriting(directory, 'shared');
  const other = lockWithoutWriting(directory, 'shared');
  expect(fileSystem.lock(path)).toEqual({ holderPid: process.pid });
  expect({ text: readFileSync(path, 'utf8'), changedMs: statSync(path).mtimeMs }).toEqual(before);
  for (const kept of [one, other]) if (kept !== undefined && 'unlock' in kept) kept.unlock();
  take().unlock();
});

it('returns undefined for a directory that was never opened, and the holder for one that is open', () => {
  expect(lockWithoutWriting(directory, 'shared')).toBeUndefined();
  const lock = take();
  expect(lockWithoutWriting(directory, 'shared')).toEqual({ holderPid: process.pid });
  lock.unlock();
});
