import { type Stats, statSync } from 'node:fs';
import { StoreLockedError } from '@holdfast/contract';
import type { FileLock } from '../log/disk/file-system.js';
import { codeOf } from '../log/disk/system-error.js';
import { inspectLock, lockWithoutWriting } from '../log/locking/lock-inspection.js';
import { NodeFileSystem } from '../log/node-file-system.js';
import { LogSnapshot } from '../log/reading/log-snapshot.js';
import { LogPathError } from './errors.js';

/**
 * Opens the log in a directory for reading. Takes no lock and writes nothing.
 * @throws LogPathError if the path does not contain a log
 */
export function openSource(directory: string): LogSnapshot {
  requireDirectory(directory);
  const snapshot = LogSnapshot.take(new NodeFileSystem(), directory);
  if (snapshot.segmentNames.length > 0) return snapshot;
  throw new LogPathError(
    'source',
    `${directory} contains no log: it has no file with a name such as 0000000001.segment.`,
    'Give the directory that the store was opened with.',
  );
}

/** @throws LogPathError if the path does not contain a log */
export function requireLog(directory: string): void {
  openSource(directory).close();
}

/**
 * Keeps stores from opening the log. Writes nothing.
 * @returns `undefined` if the log was never opened, so that it has no lock file
 * @throws StoreLockedError if a store has it open
 */
export function lockSource(
  directory: string,
  mode: 'shared' | 'exclusive' = 'shared',
): Pick<FileLock, 'unlock'> | undefined {
  const lock = lockWithoutWriting(directory, mode);
  if (lock !== undefined && 'holderPid' in lock) throw new StoreLockedError(directory, lock.holderPid);
  return lock;
}

function requireDirectory(directory: string): void {
  const found = statOf(directory);
  if (found === undefined) {
    throw new LogPathError(
      'source',
      `${directory} does not exist.`,
      'Check the path. It must be the directory that the store was opened with.',
    );
  }
  if (found.isDirectory()) return;
  throw new LogPathError(
    'source',
    `${directory} is not a directory.`,
    'Give the directory that contains the segments, not a segment file.',
  );
}

/** @returns `undefined` if the path does not exist @throws any other system error, such as EACCES */
function statOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes(codeOf(error))) return undefined;
    throw error;
  }
}

/**
 * The process that has a directory open. `likely` means that the lock cannot be inspected on this system, but the
 * process id recorded in it is alive.
 */
export interface LiveOwner {
  readonly certainty: 'sure' | 'likely';
  readonly pid: number | undefined;
}

export function findLiveOwner(directory: string): LiveOwner | undefined {
  const { held, holderPid: pid } = inspectLock(directory);
  if (held === 'yes') return { certainty: 'sure', pid };
  if (held === 'unknown' && pid !== undefined && isAlive(pid)) return { certainty: 'likely', pid };
  return undefined;
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    return codeOf(error) === 'EPERM';
  }
}
