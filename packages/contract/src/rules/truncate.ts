const CONTINUATION_MASK = 0xc0;
const CONTINUATION = 0x80;

/** Encodes `text` as UTF-8, truncated at a character boundary to at most `bytesMax` bytes. */
export function cutBytes(text: string, bytesMax: number): Uint8Array {
  // Every UTF-16 unit takes at least one byte, so nothing beyond `bytesMax` units can fit.
  const bytes = Buffer.from(text.length > bytesMax ? text.slice(0, bytesMax + 1) : text, 'utf8');
  if (bytes.length <= bytesMax) return bytes;
  let end = bytesMax;
  while (end > 0 && (bytes[end]! & CONTINUATION_MASK) === CONTINUATION) end--;
  return bytes.subarray(0, end);
}

/** Like `cutBytes`, but returns a string. Lone surrogates become the replacement character. */
export function cutText(text: string, bytesMax: number): string {
  if (text.length * 3 <= bytesMax && text.isWellFormed()) return text;
  return Buffer.from(cutBytes(text, bytesMax)).toString();
}
