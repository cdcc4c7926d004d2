import { LogCorruptError } from '@holdfast/contract';
import type { FileSystem } from '../disk/file-system.js';
import { readUpTo } from '../disk/read-up-to.js';
import { FRAME_HEADER_BYTES, FRAME_TYPE, FRAME_TYPE_AT } from '../format/frame-codec.js';
import type { ReadSegment } from './segment-chain.js';

/**
 * Whether the bytes after the last valid frame could have been a commit. No commit can follow a CLOSE or SEAL frame.
 * Call this before the tail is truncated.
 */
export function isAmbiguous(tail: ReadSegment, fileSystem: FileSystem): boolean {
  const bytes = tail.dataEnd - tail.end;
  if (bytes === 0 || tail.last?.type === FRAME_TYPE.close || tail.last?.type === FRAME_TYPE.seal) return false;
  if (bytes > FRAME_HEADER_BYTES) return true;
  // The records after a header may have been zeroed, so only the frame type distinguishes a commit from a frame that
  // never had records.
  const type = tornFrameType(tail, fileSystem);
  return type === FRAME_TYPE.records || type === 0;
}

/** Returns 0 if the type byte is lost too. */
function tornFrameType(tail: ReadSegment, fileSystem: FileSystem): number {
  const file = fileSystem.open(tail.file, 'read');
  try {
    return readUpTo(file, tail.end + FRAME_TYPE_AT, 1)[0] ?? 0;
  } finally {
    file.close();
  }
}

export function ambiguousTailError(tail: ReadSegment): LogCorruptError {
  return new LogCorruptError(
    tail.file,
    tail.end,
    `its last ${tail.dataEnd - tail.end} bytes are an incomplete or damaged commit. ` +
      'To discard them, open the store once without strictTail',
  );
}
