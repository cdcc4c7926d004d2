import { Buffer } from 'node:buffer';

/** The OID of the type `text`. */
const TEXT = 25;
const HEAD_BYTES = 20;
const LENGTH_BYTES = 4;

/**
 * Encodes strings in PostgreSQL's binary array format, which avoids escaping every quote of every payload. The header
 * is five big-endian 32-bit integers: dimensions (1), null flag, element type, element count and lower bound (1).
 * Each string follows as its byte length and its bytes. A null has the length -1.
 */
export function textArray(texts: readonly (string | null)[]): Buffer {
  const bytes = Buffer.allocUnsafe(
    texts.reduce((sum, text) => sum + LENGTH_BYTES + Buffer.byteLength(text ?? ''), HEAD_BYTES),
  );
  let at = 0;
  for (const value of [1, Number(texts.includes(null)), TEXT, texts.length, 1]) at = bytes.writeInt32BE(value, at);
  for (const text of texts) {
    const written = bytes.write(text ?? '', at + LENGTH_BYTES);
    bytes.writeInt32BE(text === null ? -1 : written, at);
    at += LENGTH_BYTES + written;
  }
  return bytes;
}
