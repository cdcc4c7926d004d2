import process from 'node:process';
import { loadTryLock, type TryLock } from '../native-addons.js';

/**
 * Windows locks are mandatory: no other process can read a locked range. So the lock covers one byte far past the
 * holder's PID record, which still conflicts with a lock on the whole file. macOS can only lock whole files.
 */
const RANGE = process.platform === 'win32' ? { offset: 2 ** 30, length: 1 } : { offset: 0, length: 0 };

let tryLock: TryLock | undefined;

/**
 * Locks an open file without waiting. The lock belongs to the open file, not to the process: it also excludes other
 * descriptors of this process, and ends when the descriptor is closed or the process exits.
 * @returns `false` if another lock conflicts
 */
export function tryLockFile(descriptor: number, mode: 'exclusive' | 'shared'): boolean {
  tryLock ??= loadTryLock();
  return tryLock(descriptor, RANGE.offset, RANGE.length, { shared: mode === 'shared' });
}
