import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { FileSystem } from './disk/file-system.js';
import { isWithin } from './disk/is-within.js';
import { DIRECTORY_MODE, inheritOwner, isRoot } from './file-ownership.js';

/**
 * If this process is root, creates the directory for a copy of the log in `source`, and gives it to that log's user.
 * The copied files then get the same owner. An unsuitable target is left alone, for the copy to reject.
 *
 * Call this in the process that chose `target`, so that no user can get a directory from a log owner that is root.
 */
export function prepareCopyDirectory(fileSystem: FileSystem, target: string, source: string): void {
  if (!isRoot()) return;
  try {
    if (isWithin(fileSystem, source, target)) return;
    if (!existsSync(target)) {
      fileSystem.createDirectory(dirname(target));
      // `createDirectory` would give it to the owner of its parent.
      mkdirSync(target, DIRECTORY_MODE);
      fileSystem.syncDirectory(dirname(target));
    }
    if (fileSystem.list(target).length > 0) return;
  } catch {
    // The copy creates and lists the directory too, and reports the error.
    return;
  }
  inheritOwner(target, source);
}
