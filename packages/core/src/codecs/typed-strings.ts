/**
 * Dates, BigInts and bytes in JSON. Each is written as a string whose last character is a `\u` escape:
 *
 *     Date     "2026-01-31T12:00:00.000\u005a"   reads as "2026-01-31T12:00:00.000Z"
 *     BigInt   "4\u0032"                         reads as "42"
 *     bytes    "base64:aGk\u003d"                reads as "base64:aGk="
 *
 * `JSON.stringify` never escapes a printable character, so no string that it wrote is mistaken for one of these. Any
 * other JSON reader sees an ordinary string in a document of the original shape, which keeps search and redaction by
 * path working.
 */

const BYTES_PREFIX = 'base64:';
const ISO_DATE = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;
const INTEGER = /^-?\d+$/;
/** A string value (not a key) with no escape but its last character. Neither quote can be part of another string. */
const TYPED_STRING = /(?<!\\)"[\w+/=:.-]*\\u00[2-7][\da-f]"(?!\s*:)/g;

export function writeDate(date: Date): string {
  return typedString(date.toISOString());
}

export function writeBigInt(value: bigint): string {
  return typedString(String(value));
}

export function writeBytes(bytes: Uint8Array): string {
  return typedString(BYTES_PREFIX + Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64'));
}

/** `JSON.parse`, with typed strings restored to their values. */
export function parseWithTypes(json: string): unknown {
  const value: unknown = JSON.parse(json);
  if (!json.includes('\\u00')) return value;
  // `JSON.parse` does not show how a string was spelled. A second parse, with 0 for each typed string, locates them.
  const outline = json.replace(TYPED_STRING, '0');
  return outline === json ? value : restore(value, JSON.parse(outline));
}

function typedString(text: string): string {
  return `"${text.slice(0, -1)}\\u00${text.charCodeAt(text.length - 1).toString(16)}"`;
}

function restore(value: unknown, outline: unknown): unknown {
  if (typeof value === 'string') return outline === 0 ? typedValue(value) : value;
  if (typeof value !== 'object' || value === null) return value;
  const fields = value as Record<string, unknown>;
  for (const [key, part] of Object.entries(outline as object)) fields[key] = restore(fields[key], part);
  return value;
}

function typedValue(text: string): unknown {
  if (ISO_DATE.test(text)) return new Date(text);
  if (INTEGER.test(text)) return BigInt(text);
  return text.startsWith(BYTES_PREFIX) ? Buffer.from(text.slice(BYTES_PREFIX.length), 'base64') : text;
}
