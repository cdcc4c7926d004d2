import type { LogFile } from '../disk/file-system.js';
import { crc32c } from '../format/crc32c.js';
import { decodeFrameHeader, FRAME_HEADER_BYTES, frameBytes } from '../format/frame-codec.js';
import type { Piece, PieceRing } from './chunk-ring.js';

export interface FilledSegments {
  readonly files: readonly string[];
  /** Where the first frame of each begins. */
  readonly framesAt: number;
  open(file: string): Pick<LogFile, 'read' | 'close'>;
}

/** The other side of `Prefetch`: fills the ring with frames that match their checksums, until all segments are begun or it is stopped. */
export function fillPieces(ring: PieceRing, { files, framesAt, open }: FilledSegments): void {
  for (let index = ring.beginNextSegment(); index < files.length; index = ring.beginNextSegment()) {
    if (ring.isStopped) return;
    try {
      fillFrom(open(files[index]!), framesAt, ring);
    } catch {
      // The other thread reads on by itself, and tells of the error if it meets it too.
    }
    if (ring.vacant() !== undefined) ring.publish(0, 0);
  }
}

/** Up to the first thing that is no frame, or too large for a piece. Closes the file. */
function fillFrom(file: Pick<LogFile, 'read' | 'close'>, framesAt: number, ring: PieceRing): void {
  try {
    let position = framesAt;
    for (let piece = ring.vacant(); piece !== undefined; piece = ring.vacant()) {
      const length = file.read(piece.buffer, position);
      const summed = summedBytes(piece, length);
      if (summed === 0) return;
      ring.publish(position, position + summed);
      position += summed;
    }
  } finally {
    file.close();
  }
}

/** How far the piece consists of whole frames that match their checksums. */
function summedBytes({ buffer, view }: Piece, length: number): number {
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
