import pg from 'pg';
import { arrayLiteral } from './array-literal.js';
import { escapeText, unescapeText } from './stored-text.js';

/** Encodes strings and arrays as statement parameters. */
export function boundValues(values: readonly unknown[]): unknown[] {
  return values.map((value) => {
    if (typeof value === 'string') return escapeText(value);
    return Array.isArray(value) ? arrayLiteral(value) : value;
  });
}

type Parser = (value: string) => unknown;

const { BOOL, BYTEA, INT2, INT4, INT8, OID, FLOAT4, FLOAT8, TEXT, JSON: JSON_OF } = pg.types.builtins;

/** Visiting every value makes parsing several times slower. */
const unescapePart = (_: string, part: unknown) => (typeof part === 'string' ? unescapeText(part) : part);

/** Reads both formats of the setting `bytea_output`. */
function parseBytes(value: string): Buffer {
  if (value.startsWith('\\x')) return Buffer.from(value.slice(2), 'hex');
  const byteOf = (_: string, code: string) => (code === '\\' ? code : String.fromCharCode(Number.parseInt(code, 8)));
  return Buffer.from(value.replace(/\\(\\|\d{3})/g, byteOf), 'latin1');
}

const parsers = new Map<number, Parser>([
  // Every int8 that the store uses is a safe JavaScript integer.
  ...[INT2, INT4, INT8, OID, FLOAT4, FLOAT8].map((oid) => [oid, Number] as const),
  [BOOL, (value) => value === 't'],
  [BYTEA, parseBytes],
  [TEXT, unescapeText],
  [JSON_OF, (value) => JSON.parse(value, value.includes('\\u0001') ? unescapePart : undefined)],
]);

/** The store's type parsers. Other types stay text, because the application can replace any of the driver's parsers. */
export const types = {
  getTypeParser: (oid: number): Parser => parsers.get(oid) ?? String,
};
