import { crc32c } from './crc32c.js';
import type { LogFile } from './file-system.js';
import { decodeFrameHeader, FRAME_HEADER_BYTES, frameBytes } from './frame-codec.js';
import type { Piece, PieceRing } from './piece-ring.js';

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

/** Up to the first thing that is no frame. Closes the file. */
function fillFrom(file: Pick<LogFile, 'read' | 'close'>, framesAt: number, ring: PieceRing): void {
  try {
    let position = framesAt;
    for (let piece = ring.vacant(); piece !== undefined; piece = ring.vacant()) {
      const length = file.read(piece.buffer, position);
      const summed = summedBytes(piece, length);
      if (summed > 0) ring.publish(position, position + summed);
      const passed = summed > 0 ? summed : oversizeBytes(piece, length);
      if (passed === 0) return;
      position += passed;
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

/** The size of its first frame if no piece can hold that, else 0. */
function oversizeBytes({ buffer, view }: Piece, length: number): number {
  const header = length < FRAME_HEADER_BYTES ? undefined : decodeFrameHeader(buffer, view, 0);
  const bytes = header === undefined ? 0 : frameBytes(header.recordsBytes);
  return bytes > buffer.length ? bytes : 0;
}
