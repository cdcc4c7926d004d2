import type { LogFile } from '../disk/file-system.js';
import { crc32c } from '../format/crc32c.js';
import { decodeFrameHeader, FRAME_HEADER_BYTES, frameBytes } from '../format/frame-codec.js';
import type { BlockRing, FrameBlock } from './block-ring.js';

export interface PrefetchSource {
  readonly files: readonly string[];
  /** The offset of the first frame in each file. */
  readonly framesAt: number;
  open(file: string): Pick<LogFile, 'read' | 'close'>;
}

/**
 * The producer side of `Prefetch`: fills the ring with checksum-verified frames until every segment is claimed or the
 * ring is stopped.
 */
export function produceBlocks(ring: BlockRing, { files, framesAt, open }: PrefetchSource): void {
  for (let index = ring.beginNextSegment(); index < files.length; index = ring.beginNextSegment()) {
    if (ring.isStopped) return;
    try {
      fillFrom(open(files[index]!), framesAt, ring);
    } catch {
      // The consumer reads the rest of the segment itself, and reports the error if it also encounters it.
    }
    if (ring.nextFree() !== undefined) ring.publish(0, 0);
  }
}

/** Publishes frames up to the first one that is invalid or larger than a block, then closes the file. */
function fillFrom(file: Pick<LogFile, 'read' | 'close'>, framesAt: number, ring: BlockRing): void {
  try {
    let position = framesAt;
    for (let block = ring.nextFree(); block !== undefined; block = ring.nextFree()) {
      const length = file.read(block.buffer, position);
      const verified = verifiedBytes(block, length);
      if (verified === 0) return;
      ring.publish(position, position + verified);
      position += verified;
    }
  } finally {
    file.close();
  }
}

/** Returns the length of the block's prefix that consists of complete frames with valid checksums. */
function verifiedBytes({ buffer, view }: FrameBlock, length: number): number {
  let at = 0;
  while (at + FRAME_HEADER_BYTES <= length) {
    const header = decodeFrameHeader(buffer, view, at);
    if (header === undefined) break;
    const next = at + frameBytes(header.recordsBytes);
    if (next > length) break;
    const start = at + FRAME_HEADER_BYTES;
    if (crc32c(buffer, start, start + header.recordsBytes, 0, view) !== header.recordsCrc) break;
    at = next;
  }
  return at;
}
