import { LogCorruptError } from '@holdfast/contract';
import type { FileSystem } from '../disk/file-system.js';
import { FRAME_HEADER_BYTES, FRAME_TYPE, FRAME_TYPE_AT } from '../format/frame-codec.js';
import { readUpTo } from '../reading/read-window.js';
import type { ReadSegment } from './segment-chain.js';

/** Whether the bytes behind the last valid frame may have been a commit. None follows a CLOSE or a SEAL. To be asked before they are cut. */
export function isAmbiguous(tail: ReadSegment, fileSystem: FileSystem): boolean {
  const bytes = tail.dataEnd - tail.end;
  if (bytes === 0 || tail.last?.type === FRAME_TYPE.close || tail.last?.type === FRAME_TYPE.seal) return false;
  if (bytes > FRAME_HEADER_BYTES) return true;
  // The records behind a header may have become zeros: only its type tells a commit from a frame that never had any.
  const type = typeOfCutFrame(tail, fileSystem);
  return type === FRAME_TYPE.records || type === 0;
}

/** 0 where that byte is gone, too. */
function typeOfCutFrame(tail: ReadSegment, fileSystem: FileSystem): number {
  const file = fileSystem.open(tail.file, 'read');
  try {
    return readUpTo(file, tail.end + FRAME_TYPE_AT, 1)[0] ?? 0;
  } finally {
    file.close();
  }
}

export function ambiguousTailError(tail: ReadSegment): LogCorruptError {
  const what = `its last ${tail.dataEnd - tail.end} bytes are a commit that a crash cut short, or one that was damaged later`;
  return new LogCorruptError(tail.file, tail.end, `${what}, and strictTail is set (an open without it cuts them off)`);
}
