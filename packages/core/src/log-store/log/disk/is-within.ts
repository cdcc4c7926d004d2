import { isAbsolute, relative, sep } from 'node:path';
import type { FileSystem } from './file-system.js';

/** Whether `path` is `directory` or is inside it. Follows symbolic links, and ignores case on Windows. */
export function isWithin(fileSystem: FileSystem, directory: string, path: string): boolean {
  const relativePath = relative(fileSystem.realPath(directory), fileSystem.realPath(path));
  return relativePath.split(sep)[0] !== '..' && !isAbsolute(relativePath);
}
