import type { LogFile } from './file-system.js';
import { readUpTo } from './read-up-to.js';

const FIRST_CHUNK_BYTES = 4 * 1024;
const CHUNK_BYTES = 64 * 1024;

/** Returns the offset just past the file's last non-zero byte, or 0 if there is none. Scans backwards from the end. */
export function findDataEnd(file: Pick<LogFile, 'read'>, size: number): number {
  let end = size;
  for (let most = FIRST_CHUNK_BYTES; end > 0; most = CHUNK_BYTES) {
    const start = Math.max(0, end - most);
    const found = readUpTo(file, start, end - start).findLastIndex((byte) => byte !== 0);
    if (found >= 0) return start + found + 1;
    end = start;
  }
  return 0;
}
