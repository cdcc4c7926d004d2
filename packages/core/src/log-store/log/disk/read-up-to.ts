import type { LogFile } from './file-system.js';

/** Reads `bytes` bytes from `position`, or fewer at the end of the file. */
export function readUpTo(file: Pick<LogFile, 'read'>, position: number, bytes: number): Uint8Array<ArrayBuffer> {
  const buffer = new Uint8Array(bytes);
  let length = 0;
  while (length < bytes) {
    const count = file.read(buffer.subarray(length), position + length);
    if (count === 0) break;
    length += count;
  }
  return buffer.subarray(0, length);
}
