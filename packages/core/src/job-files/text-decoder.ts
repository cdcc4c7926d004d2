import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * Returns the decoder for a user's file, which is in UTF-8 unless a byte order mark says otherwise. The decoder removes
 * the mark, and throws a `TypeError` at invalid bytes.
 * @param start at least the first two bytes of the file
 */
export function decoderFor(start: Uint8Array): InstanceType<typeof TextDecoder> {
  return new TextDecoder(getBOMEncoding(start) ?? 'utf-8', { fatal: true });
}
