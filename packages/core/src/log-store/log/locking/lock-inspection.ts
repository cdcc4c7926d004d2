import { closeSync, constants, fstatSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import type { FileLock, LockHolder } from '../disk/file-system.js';
import { codeOf } from '../disk/system-error.js';
import { LOCK_NAME } from './directory-lock.js';
import { tryLockFile } from './file-lock.js';
import { readHolderPid } from './holder-pid.js';

/** Lists every file lock on the system. Linux only. */
const KERNEL_LOCKS = '/proc/locks';
/** Captures the inode from a line such as `1: OFDLCK ADVISORY  WRITE -1 fe:00:2253121 0 EOF`. */
const EXCLUSIVE_LOCK = /^\d+: OFDLCK +ADVISORY +WRITE +-?\d+ [0-9a-f]+:[0-9a-f]+:(\d+) /;

/** Whether any process currently has a log directory open. */
export interface LockState {
  /** `unknown` if the platform cannot report this without taking the lock. */
  readonly held: 'yes' | 'no' | 'unknown';
  /** The process that last took the lock. Unless `held` is `yes`, it may have exited. */
  readonly holderPid: number | undefined;
}

/**
 * Reports the state of a directory's lock without taking it or writing anything, so it cannot make a concurrent open
 * fail.
 */
export function inspectLock(directory: string): LockState {
  const path = join(directory, LOCK_NAME);
  const descriptor = openLockFile(path, constants.O_RDONLY);
  if (descriptor === undefined) return { held: 'no', holderPid: undefined };
  try {
    return { held: isHeld(fstatSync(descriptor, { bigint: true }).ino), holderPid: readHolderPid(path) };
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Prevents a store from opening the directory until `unlock`. Unlike `lockDirectory`, it writes nothing. A `shared`
 * lock allows other shared locks, and needs no permission to write.
 * @returns the lock; the holder if a store has the directory open; or `undefined` if there is no lock file, which means
 *   that the directory was never opened
 */
export function lockWithoutWriting(
  directory: string,
  mode: 'shared' | 'exclusive',
): Pick<FileLock, 'unlock'> | LockHolder | undefined {
  const path = join(directory, LOCK_NAME);
  const descriptor = openLockFile(path, mode === 'shared' ? constants.O_RDONLY : constants.O_RDWR);
  if (descriptor === undefined) return undefined;
  let isLocked = false;
  try {
    isLocked = tryLockFile(descriptor, mode);
  } finally {
    if (!isLocked) closeSync(descriptor);
  }
  return isLocked ? { unlock: () => closeSync(descriptor) } : { holderPid: readHolderPid(path) };
}

function openLockFile(path: string, access: number): number | undefined {
  try {
    return openSync(path, access | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw error;
  }
}

function isHeld(inode: bigint): LockState['held'] {
  if (process.platform !== 'linux') return 'unknown';
  try {
    const lines = readFileSync(KERNEL_LOCKS, 'latin1').split('\n');
    return lines.some((line) => EXCLUSIVE_LOCK.exec(line)?.[1] === String(inode)) ? 'yes' : 'no';
  } catch {
    return 'unknown';
  }
}
