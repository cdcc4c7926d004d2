import { join } from 'node:path';
import { StoreLockedError } from '@holdfast/contract';
import type { FileLock, FileSystem } from '../disk/file-system.js';

export const LOCK_NAME = 'lock';

/**
 * Takes the directory's exclusive lock. It is an OS lock, so a killed owner leaves nothing to clean up.
 * @throws StoreLockedError
 */
export function lockDirectory(fileSystem: FileSystem, directory: string): FileLock {
  const lock = fileSystem.lock(join(directory, LOCK_NAME));
  if ('holderPid' in lock) throw new StoreLockedError(directory, lock.holderPid);
  return lock;
}
