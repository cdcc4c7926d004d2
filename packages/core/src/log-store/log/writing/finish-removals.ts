import { join } from 'node:path';
import { RESERVE_NAME } from '../disk/disk-reserve.js';
import type { FileSystem } from '../disk/file-system.js';
import { codeOf } from '../disk/system-error.js';
import { GONE_SUFFIX, isTemporaryName, parseSegmentName } from '../format/segment-name.js';
import { LOCK_NAME } from '../locking/directory-lock.js';

/** The files and folders to which no record is ever written. */
const WITHOUT_RECORDS = new Set([LOCK_NAME, RESERVE_NAME, 'processes', 'lost+found', '.gitignore']);

/**
 * Makes the removal of retired segments durable, which otherwise happens in the background and ignores errors.
 * @returns the files that are not part of the log, but may hold copies of its records
 */
export function finishRemovals(fileSystem: FileSystem, directory: string, firstSegment: number): string[] {
  for (const { name } of fileSystem.list(directory)) {
    try {
      if (isTemporaryName(name) && name.endsWith(GONE_SUFFIX)) fileSystem.remove(join(directory, name));
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') throw error;
    }
  }
  fileSystem.syncDirectory(directory);
  const others = fileSystem.list(directory).flatMap(({ name, isFile }) => {
    if (WITHOUT_RECORDS.has(name) || (parseSegmentName(name) ?? 0) >= firstSegment) return [];
    const path = join(directory, name);
    // The backup's folder has records only after an interrupted restore.
    return isFile ? [path] : contentsOf(fileSystem, name === 'backup' ? join(path, 'restoring') : path);
  });
  return others.sort();
}

/** Returns the folder itself if it cannot be listed. */
function contentsOf(fileSystem: FileSystem, folder: string): string[] {
  try {
    return fileSystem.list(folder).map(({ name }) => join(folder, name));
  } catch (error) {
    return codeOf(error) === 'ENOENT' ? [] : [folder];
  }
}
