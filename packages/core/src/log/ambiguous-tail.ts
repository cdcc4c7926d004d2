import { LogCorruptError } from '@holdfast/contract';
import { FRAME_HEADER_BYTES, FRAME_TYPE } from './frame-codec.js';
import type { ReadSegment } from './segment-chain.js';

/** Whether the bytes behind the last valid frame may have been a commit. None follows a CLOSE or a SEAL, and each is more than a header. */
export function isAmbiguous(tail: ReadSegment | undefined): tail is ReadSegment {
  if (tail === undefined || tail.last?.type === FRAME_TYPE.close || tail.last?.type === FRAME_TYPE.seal) return false;
  return tail.dataEnd - tail.end > FRAME_HEADER_BYTES;
}

/** @throws LogCorruptError */
export function refuseAmbiguous(tail: ReadSegment | undefined): void {
  if (!isAmbiguous(tail)) return;
  const what = `its last ${tail.dataEnd - tail.end} bytes are a commit that a crash cut short, or one that was damaged later`;
  throw new LogCorruptError(tail.file, tail.end, `${what}, and strictTail is set (an open without it cuts them off)`);
}
