import type { SeededRandom } from '@holdfast/testing';

/** Strings with special meaning to databases, file systems, patterns or object prototypes. */
const HOSTILE_TEXTS: readonly string[] = [
  ...['', ' ', '\0', 'a\0b', '\u00010', '\ud800', 'a\udfffb', '\uffff', '\u202e', '\r\nSet-Cookie: a=b'],
  ...['__proto__', 'constructor', 'toString', '__proto__.x', 'constructor.prototype', 'a..b', '0', 'length'],
  ...["'; drop table job; --", '\\', '"', '%', '_', '?', '$1', 'hf.job', '{a,b}', 'NULL', '(a+)+$', '[', '../../x'],
  ...['holdfast.activity', 'holdfast.operations', 'Holdfast.Activity', 'mail ', 'MAIL', 'İ', '😀'],
  ...[199, 200, 255, 256, 500, 501, 1001].map((length) => 'x'.repeat(length)),
  // Within the schema's limit on characters, but above the store's limit on bytes.
  ...[200, 255, 500].flatMap((length) => ['€'.repeat(length), '\0'.repeat(length), '\ud800'.repeat(length)]),
];

/** Favours strings that a database cannot store unchanged. */
export function hostileText(random: SeededRandom): string {
  return random.pick(random.chance(0.4) ? ['\0', 'a\0b', 'a\ud800'] : HOSTILE_TEXTS);
}

/** Number literals around the integer limits of databases and JavaScript. */
export const HOSTILE_NUMBERS: readonly string[] = [
  ...['0', '-0', '-1', '1', '0.5', '1e3', '1e-320', '1e308', '1e999', '-1e999', '255', '256', '32768', '65535'],
  ...['65536', '2147483647', '2147483648', '-2147483649', '4294967295', '4294967296', '253402300800000'],
  ...['8640000000000000', '9007199254740991', '9007199254740993', '9223372036854775808', '9'.repeat(400)],
];

/** Unusual JSON documents. They are strings because JSON.stringify cannot produce some of them. */
export const HOSTILE_JSON: readonly string[] = [
  ...['null', 'true', '[]', '{}', '[[]]', '[null]', '{"length":1e9}', '{"toString":1,"valueOf":1}', '{"$ne":null}'],
  ...['{"__proto__":{"polluted":true}}', '{"constructor":{"prototype":{"polluted":true}}}'],
  `${'['.repeat(20_000)}${']'.repeat(20_000)}`,
  JSON.stringify(Array.from({ length: 1001 }, String)),
];

/** Invalid percent-encoding, or escapes that are not valid UTF-8. */
export const BAD_ESCAPES: readonly string[] = ['%', '%f', '%zz', '%ff', '%c0%80', '%ed%a0%80', '%e2%82', '%u0041'];

const FRAGMENTS = [
  '',
  '0',
  '1',
  '-',
  '.',
  '-1',
  '\0',
  '1-1',
  '2-1',
  ...[6, 7, 10, 12, 13, 40].map((n) => 'z'.repeat(n)),
];

/** Slightly alters an id, cursor or `asOf` that the server issued, so that it still looks valid. */
export function forged(given: string, random: SeededRandom): string {
  const fragment = random.chance(0.7) ? random.pick(FRAGMENTS) : random.pick(HOSTILE_NUMBERS);
  const parts = given.split(/([.-])/);
  if (random.chance(0.7)) return parts.with(2 * random.below(Math.ceil(parts.length / 2)), fragment).join('');
  const place = random.below(given.length + 1);
  return `${given.slice(0, place)}${fragment}${given.slice(place + 1)}`;
}
