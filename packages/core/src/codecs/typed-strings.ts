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
const LENIENT_BASE64 = /^[\w+/=:.-]*[ -\x7f]$/;
/**
 * The escape at the end of a string value (not a key), if it is a NUL or if the string may be typed. A typed string
 * has no other escape. The pattern looks back from the escape, because escapes are much rarer than quotes.
 */
const END_TO_MARK = /\\u00..(?="(?!\s*:))(?<=(?<!\\)(?:"[^"\\]*\\u00[2-7][\da-f]|(?:\\\\)*\\u0000))/g;
const MARK = '\\u0000';
const TWO_DIGITS = Array.from({ length: 100 }, (_, number) => String(number).padStart(2, '0'));

/** Formats an ordinary date itself, because `toISOString` takes more than twice as long. */
export function writeDate(date: Date): string {
  const isOrdinary = date.constructor === Date && date.toISOString === Date.prototype.toISOString;
  const year = date.getUTCFullYear();
  if (!isOrdinary || year < 1000 || year > 9999) return typedString(date.toISOString());
  const day = `${year}-${TWO_DIGITS[date.getUTCMonth() + 1]}-${TWO_DIGITS[date.getUTCDate()]}`;
  const minute = `${TWO_DIGITS[date.getUTCHours()]}:${TWO_DIGITS[date.getUTCMinutes()]}`;
  const second = `${TWO_DIGITS[date.getUTCSeconds()]}.${String(date.getUTCMilliseconds()).padStart(3, '0')}`;
  return `"${day}T${minute}:${second}\\u005a"`;
}

export function writeBigInt(value: bigint): string {
  return typedString(String(value));
}

export function writeBytes(bytes: Uint8Array): string {
  return typedString(BYTES_PREFIX + Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64'));
}

/**
 * `JSON.parse`, with typed strings restored to their values. The parser does not show how a string was spelled, so each
 * typed string first gets a NUL at its end. A string that already ends with NUL gets a second one, to tell them apart.
 */
export function parseWithTypes(json: string): unknown {
  const marked = json.includes('\\u00') ? json.replace(END_TO_MARK, `$&${MARK}`) : json;
  if (marked === json) return JSON.parse(json);
  try {
    return restore(JSON.parse(marked), { left: (marked.length - json.length) / MARK.length });
  } catch (error) {
    // A syntax error must quote the stored text and its positions.
    JSON.parse(json);
    throw error;
  }
}

function typedString(text: string): string {
  return `"${text.slice(0, -1)}\\u00${text.charCodeAt(text.length - 1).toString(16)}"`;
}

/** Replaces the marked strings in place, and stops after the last one. */
function restore(value: unknown, marks: { left: number }): unknown {
  if (typeof value === 'string' && endsWithNul(value)) {
    marks.left--;
    return typedValue(value.slice(0, -1));
  }
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length && marks.left > 0; index++) value[index] = restore(value[index], marks);
  } else if (typeof value === 'object' && value !== null && marks.left > 0) {
    const fields = value as Record<string, unknown>;
    for (const key of Object.keys(fields)) {
      const field = fields[key];
      const restored = restore(field, marks);
      if (restored !== field) fields[key] = restored;
    }
  }
  return value;
}

function endsWithNul(text: string): boolean {
  return text !== '' && text.charCodeAt(text.length - 1) === 0;
}

function typedValue(text: string): unknown {
  if (ISO_DATE.test(text)) return new Date(text);
  if (INTEGER.test(text)) return BigInt(text);
  if (!text.startsWith(BYTES_PREFIX)) return text;
  const base64 = text.slice(BYTES_PREFIX.length);
  const bytes = Buffer.from(base64, 'base64');
  // The first test covers everything that `writeBytes` writes, and is several times as fast as the second.
  return bytes.toString('base64') === base64 || LENIENT_BASE64.test(base64) ? bytes : text;
}
